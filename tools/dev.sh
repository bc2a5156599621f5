#!/usr/bin/env bash
# The npm scripts for developers, apart from tests and benchmarks. Each installs what it needs: dev.sh SCRIPT [ARGUMENTS]
source "$(dirname "$0")/needs.sh"

prepare_lab() {
  install_for_lab
  node tools/build.ts --if-stale >/dev/null
}

# The first three write parts of the Helm chart, from which the manifests are made.
GENERATORS=(crds monitoring values-schema manifests runtime reference chart)

# Without a name it runs all of them: generate [NAME] [--check]
generate() {
  local name names=("${GENERATORS[@]}")
  if [ $# -gt 0 ] && [ "$1" != --check ]; then
    [[ " ${GENERATORS[*]} " == *" $1 "* ]] || stop "there is no generator '$1', only: ${GENERATORS[*]}"
    names=("$1")
    shift
  fi
  for name in "${names[@]}"; do
    if [ "$name" = manifests ]; then has_version 3.0 helm version && has_recent_kubectl || install_kubernetes; fi
    node "tools/generate/$name.ts" "$@"
  done
}

install_packages
case $1 in
  lint) biome check . "${@:2}" ;;
  format) biome check --write . "${@:2}" ;;
  typecheck) tsc -b "${@:2}" ;;
  static)
    biome check .
    npm run --silent typecheck
    install_locked tools/knip
    tools/knip/node_modules/.bin/knip --no-progress --treat-config-hints-as-errors
    node tools/generate/crds.ts --check
    npm run --silent docs -- --build
    node --test --test-reporter=dot tools/site/.vitepress/search.test.ts
    ;;
  generate) generate "${@:2}" ;;
  simulate) exec node test/simulation/run.ts "${@:2}" ;;
  recording)
    prepare_lab
    exec node tools/recording/record.ts
    ;;
  screenshots)
    prepare_lab
    install_debian chromium=chromium
    exec node tools/recording/screenshots.ts
    ;;
esac
