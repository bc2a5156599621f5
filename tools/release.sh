#!/usr/bin/env bash
# npm run release: installs what it needs, then builds and pushes the version of package.json.
source "$(dirname "$0")/setup.sh"
install_packages
install_debian eu-strip=elfutils skopeo=skopeo
exec node tools/release.ts "$@"
