#!/usr/bin/env bash
# npm run image: installs what it needs, then builds the images.
source "$(dirname "$0")/setup.sh"
command -v apt-get >/dev/null || stop "this needs Debian's apt-get: elsewhere, build deploy/image/Dockerfile as docs/guide/install.md says"
install_packages
install_debian eu-strip=elfutils
exec node tools/image.ts "$@"
