#!/usr/bin/env bash
# npm test: installs what the tests need, then runs every suite. With CI=true a skipped test is a failure.
source "$(dirname "$0")/setup.sh"
install_packages
if as_root; then
  install_debian ip=iproute2 nft=nftables arping=arping tcpdump=tcpdump unshare=util-linux nsenter=util-linux \
    ndisc6=ndisc6 curl=curl iptables-nft=iptables ipvsadm=ipvsadm serf=serf chromium=chromium prometheus=prometheus openssl=openssl \
    eu-strip=elfutils runc=runc skopeo=skopeo umoci=umoci buildah=buildah \
    prometheus-alertmanager=prometheus-alertmanager vtysh=frr /usr/lib/frr/frr-reload.py=frr-pythontools birdc=bird2 gobgpd=gobgpd bgpctl=openbgpd
  (install_frr_10) || stop "the FRR of Debian 13 could not be unpacked: see the message above"
  install_kubectl || [ -z "${CI:-}" ] || stop "kubectl is missing and Debian's kubernetes-client could not be installed"
  install_go_programs frr-k8s-controller=github.com/metallb/frr-k8s/cmd/frr-k8s-controller@v0.0.21 \
    helm=helm.sh/helm/v4/cmd/helm@v4.3.2 || [ -z "${CI:-}" ] || stop "a program could not be built: see the message above"
else
  echo "metallb: not root: tests that need network namespaces will be skipped, and say so"
fi
node tools/run-tests.ts unit
node tools/build.ts >/dev/null # the lab spawns the bundle: it starts in a third of the time
node tools/run-tests.ts e2e
