#!/usr/bin/env bash
# npm run release: installs what it needs, then builds and pushes the version of package.json.
source "$(dirname "$0")/setup.sh"
on_debian || stop "a release is made on Debian, or in the dev container. To install from here, use npm run deploy"
install_packages
install_debian eu-strip=elfutils skopeo=skopeo
# The code caches of the other architecture are compiled in an emulator.
install_debian qemu-aarch64=qemu-user
exec node tools/release/main.ts "$@"
