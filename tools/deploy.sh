#!/usr/bin/env bash
# npm run deploy: installs what it needs, then installs or upgrades MetalLB in the cluster of the current kubeconfig.
source "$(dirname "$0")/setup.sh"
install_packages
if on_debian_or_ubuntu && as_root; then
  install_debian eu-strip=elfutils
  [[ $* != *--registry* ]] || install_debian skopeo=skopeo
fi
exec node tools/deploy/main.ts "$@"
