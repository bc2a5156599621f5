#!/usr/bin/env bash
# Installs what the tests need and runs them. With CI=true a test that lacks a program fails instead of being skipped.
#   test.sh quick                   npm test
#   test.sh all [--without-quick]   npm run test:all
#   test.sh static | long | seeds   lint and types; the two parts that test:all adds beside the cluster
#   test.sh release [ARGUMENTS]     npm run test:release; tools/release-tests/main.ts has the arguments
#   test.sh unit | e2e | slow [FILE …]   npm run test:unit, test:e2e, test:slow
#   test.sh faults [ARGUMENTS]      npm run test:faults; test/faults/run.ts has the arguments
#   test.sh mutation [PATH …]       npm run test:mutation
#   test.sh cluster [ARGUMENTS]     npm run test:cluster; test/cluster/run.ts has the arguments
#   test.sh kernel [FILE …]         npm run test:kernel
#   test.sh robustness [ARGUMENTS]  npm run test:robustness; test/robustness/run.ts has the arguments
#   test.sh upstream [ARGUMENTS]    npm run test:upstream; test/upstream/run.ts has the arguments
source "$(dirname "$0")/needs.sh"

run_suite() {
  node tools/build.ts --if-stale >/dev/null # the lab spawns the bundle: it starts in a third of the time
  node tools/run-tests.ts "$@"
}

# In the lab: a node returns after its Pods have moved; rollouts without a Secret; faults of any kind.
run_fixed_seeds() {
  node test/simulation/run.ts --seed 1 --runs 100 --minutes 2
  node test/robustness/run.ts --seed 3342 --minutes 0.4 --faults link-down,pods-move
  node test/robustness/run.ts --seed 10 --minutes 0.4 --faults peer-secret-missing,rollout
  node test/robustness/run.ts --seed 102 --minutes 0.6
}

install_packages
case $1 in
  quick)
    if as_root; then install_for_lab; else echo "metallb: not root: tests that need network namespaces will be skipped, and say so"; fi
    run_suite quick
    ;;
  cluster)
    install_for_cluster
    node test/cluster/run.ts "${@:2}"
    ;;
  upstream)
    install_for_cluster
    node test/upstream/run.ts "${@:2}"
    ;;
  kernel)
    install_for_kernel
    node tools/build.ts --if-stale >/dev/null
    node tools/kernel/run.ts "${@:2}"
    ;;
  robustness)
    as_root || stop "this test starts network namespaces: run it as root"
    if [[ " $* " = *" --cluster "* ]]; then install_for_cluster; else install_for_lab; fi
    node tools/build.ts --if-stale >/dev/null
    node test/robustness/run.ts "${@:2}"
    ;;
  static)
    npm run --silent lint
    npm run --silent typecheck
    node tools/generate-crds.ts --check
    npm run --silent docs -- --build
    ;;
  long)
    install_for_long
    run_suite long
    ;;
  seeds)
    install_for_lab
    node tools/build.ts --if-stale >/dev/null
    run_fixed_seeds
    ;;
  release)
    as_root || stop "these tests start containers and network namespaces: run them as root"
    node tools/release-tests/main.ts "${@:2}"
    ;;
  unit)
    run_suite "$@"
    ;;
  e2e)
    install_for_long
    run_suite "$@"
    ;;
  slow)
    install_for_long
    install_for_faults
    run_suite "$@"
    ;;
  faults)
    as_root || stop "this test starts network namespaces: run it as root"
    install_for_faults
    node tools/build.ts --if-stale >/dev/null
    node test/faults/run.ts "${@:2}"
    ;;
  mutation)
    install_locked tools/mutation --ignore-scripts
    node tools/mutation/run.ts "${@:2}"
    ;;
  all)
    as_root || stop "these tests start containers and network namespaces: run them as root"
    [ "${2:-}" = --without-quick ] || bash tools/test.sh quick
    for part in long seeds cluster; do bash tools/test.sh "$part"; done
    ;;
esac
