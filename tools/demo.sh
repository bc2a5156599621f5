#!/usr/bin/env bash
# npm run demo: installs what it needs, then shows the main job in an embedded cluster.
source "$(dirname "$0")/setup.sh"
[ "$(uname)" = Linux ] || stop "the demo needs Linux, because it is made of network namespaces: use the dev container"
install_packages
install_debian ip=iproute2 nft=nftables arping=arping unshare=util-linux nsenter=util-linux flock=util-linux tcpdump=tcpdump
# Any version will do, and after --keep the user wants it in the PATH.
(install_debian kubectl=kubernetes-client) || echo "metallb: without kubectl, the demo uses its own client"
node tools/build.ts --if-stale >/dev/null # the lab spawns the bundle: it starts in a third of the time
exec node bin/metallbctl.js demo "$@"
