# Searches for faults with fresh inputs, and for a newer Node.js. Their results change without a commit, so nothing
# waits for them. What a search finds becomes a fixed case in the tests.
name: Searches

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  search:
    name: ${{ matrix.command }}
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm run simulate -- --minutes 30
          - npm run test:robustness -- --minutes 10
          - npm run fuzz
          - npm run test:mutation
          - node tools/release/newest-node.ts
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: node:26-bookworm
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: ${{ matrix.command }}
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: findings-${{ strategy.job-index }}
          path: |
            build/robustness
            build/mutation/*-survivors.txt
          if-no-files-found: ignore
