# Runs every part of the tests, also those for which a release does not wait, and fresh seeds of the random tests.
# Also runs the mutation tests, which fail where the tests notice too few faults.
name: Weekly

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yaml
    with:
      tier: weekly

  mutation:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container: node:26-bookworm
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: npm run test:mutation
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: surviving-mutants
          path: build/mutation/*-survivors.txt
