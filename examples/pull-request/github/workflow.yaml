# Checks each pull request that changes MetalLB's configuration. Copy it to .github/workflows/metallb.yaml.
#
# Your repository needs:
# - the folder `metallb`, with all pools, advertisements and peers of the cluster;
# - the variable METALLBCTL_PACKAGE, the URL of the npm package of the release that the cluster runs;
# - the secret METALLB_KUBECONFIG, a kubeconfig whose user has only the read-only role `metallb-status`.
#   `metallbctl docs metallbctl permissions` prints that role. It reads no Secrets.
name: MetalLB

on:
  pull_request:
    paths: [metallb/**]

permissions:
  contents: read

env:
  CONFIGURATION: metallb

defaults:
  run:
    shell: bash # with this, a command also fails its step from inside a pipe

jobs:
  check:
    runs-on: ubuntu-24.04 # or a runner of yours, if only that reaches the API server
    container: node:26-bookworm
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Install metallbctl
        env:
          PACKAGE: ${{ vars.METALLBCTL_PACKAGE }}
        run: npm install --global --allow-remote=root "$PACKAGE"
      # If you use kustomize, pipe `kubectl kustomize "$CONFIGURATION"` into both commands, and give them `-`.
      - name: Validate, without a cluster
        run: metallbctl validate --strict -f "$CONFIGURATION"
      - name: Plan, against the cluster
        env:
          KUBECONFIG_TEXT: ${{ secrets.METALLB_KUBECONFIG }}
        run: |
          export KUBECONFIG="$RUNNER_TEMP/kubeconfig"
          (umask 077; printenv KUBECONFIG_TEXT >"$KUBECONFIG")
          echo '```text' >>"$GITHUB_STEP_SUMMARY"
          metallbctl plan --live --with "$CONFIGURATION" --prune --strict | tee -a "$GITHUB_STEP_SUMMARY"
