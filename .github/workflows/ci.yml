name: CI

on:
  push:
    branches: [main, "release/**"]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  linux:
    env:
      # A pull request or a push to main gets the gate. The schedule, a release and a start by hand get everything.
      FULL: ${{ github.event_name != 'pull_request' && (github.event_name != 'push' || github.ref != 'refs/heads/main') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - name: Install the solver and the queue
        run: sudo apt-get update -q && sudo apt-get install -yq --no-install-recommends z3 redis-server
      - name: Install micromamba, with which .ci/run gets SeaweedFS
        if: env.FULL == 'true'
        uses: mamba-org/setup-micromamba@v3
      # The runner's image has a browser.
      - run: .ci/run ${{ env.FULL == 'true' && 'full' || '' }}

  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test
      - run: node dist/cli/main.js test specs/conformance/peterson.steps
      - name: Check a model that needs the disk
        shell: bash
        run: |
          node dist/cli/main.js check bench/models/counters.steps --const N=7 --workers 2 --memory 180m | tee disk.log
          grep -q '^10,000,000 states' disk.log
          grep -q 'written to disk' disk.log
