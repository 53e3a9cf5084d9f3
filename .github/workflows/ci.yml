name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        part: [source, proofs, command, pages]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 20
          cache: npm
      - name: Install the solver and the queue
        if: matrix.part == 'proofs' || matrix.part == 'command'
        run: sudo apt-get update -q && sudo apt-get install -yq --no-install-recommends z3 redis-server
      - name: Install micromamba, with which .ci/run gets SeaweedFS
        if: matrix.part == 'command'
        uses: mamba-org/setup-micromamba@v3
      # The runner's image has a browser.
      - run: .ci/run ${{ matrix.part }}

  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
        node: [20, current]
        include:
          - os: ubuntu-24.04
            node: current
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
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
