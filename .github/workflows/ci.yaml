# Each part of the tier ci in tools/test/parts.ts is a job of its own.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    container: node:26-bookworm
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - id: list
        run: |
          names=$(node tools/test/main.ts --tier ci --json)
          echo "names=$names" >>"$GITHUB_OUTPUT"

  test:
    needs: parts
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      # The tests install Debian's packages, and start network namespaces and containers.
      image: node:26-bookworm
      options: --privileged --init --volume /tmp
    env:
      UPSTREAM_MANIFESTS: /tmp/upstream
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # earlier releases are built from the history
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Prepare the machine
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          echo 1024 >/proc/sys/fs/inotify/max_user_instances
      - name: Download upstream's files
        run: bash tools/upstream-files.sh "$UPSTREAM_MANIFESTS"
      - env:
          PART: ${{ matrix.part }}
        run: npm test -- "$PART"
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ strategy.job-index }}
          path: build/robustness
          if-no-files-found: ignore
