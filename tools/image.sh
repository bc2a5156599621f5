#!/usr/bin/env bash
# npm run image: installs what it needs, then builds the images.
source "$(dirname "$0")/setup.sh"
install_packages
if on_debian_or_ubuntu && as_root; then install_debian eu-strip=elfutils; fi
exec node tools/image/main.ts "$@"
