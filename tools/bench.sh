#!/usr/bin/env bash
# npm run bench [-- NAME [ARGUMENTS]]: installs what the benchmark needs, and runs it. bench/run.ts lists the names.
source "$(dirname "$0")/needs.sh"

install_packages
case ${1:-} in
  all | address-burst | avoid-dead-nodes | bgp-modes | bgp-path | churn | failover | idle-cluster | keep-connections | return-path | start)
    install_for_lab
    install_debian ping=iputils-ping
    ;;&
  commands) [ "${2:-}" != --cluster ] || install_for_lab ;;&
  all | commands) install_debian /usr/bin/time=time ;;&
  all | failover) install_debian keepalived=keepalived ;;&
  all | idle-cluster) install_for_cluster ;;&
  all | bgp-modes)
    install_debian /usr/lib/frr/frr-reload.py=frr-pythontools
    (install_frr_k8s) || stop "frr-k8s could not be built: see the message above"
    ;;
esac
[ $# = 0 ] || node tools/build.ts --if-stale >/dev/null
exec node bench/run.ts "$@"
