# Runs what takes too long for a pull request: the tests at their full size, the built-in swarms with seeds that no
# earlier night has used, their speed, the search for known bugs, published applications, and the tests of Node.js itself.
name: Nightly

on:
  schedule:
    - cron: '0 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    # With pipefail, unlike the default.
    shell: bash

jobs:
  long-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24, 26]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
      - uses: mamba-org/setup-micromamba@v2
      - run: npm run install-test-tools -- --editor
      - run: micromamba create --yes -c conda-forge -p ~/.barksim/mongodb mongodb
      - run: npm run fetch-oracles
      - run: npm run test:long
        env:
          BARKSIM_SKIP_NOTHING: 1

  arm64:
    runs-on: ubuntu-latest
    # The emulated machine gets the kernel and the packages of this Debian.
    container: node:24-bookworm
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - run: npm run install-test-tools -- --arm64
      - run: npm run -s test:arm64

  real-servers:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm run install-test-tools
      - uses: mamba-org/setup-micromamba@v2
      - run: micromamba create --yes -c conda-forge -p ~/.barksim/mongodb mongodb
      - run: npm run build
      - name: Run 200 seeds of each server and cluster twice
        run: node packages/benchmarks/dist/real-servers/main.js

  tests-of-node:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # The versions of the table in docs/reference/node-support.md.
        include:
          - { node: 20, tests: v20.11.0 }
          - { node: 22, tests: v23.9.0 }
          - { node: 24, tests: v24.12.0 }
    steps:
      - uses: actions/checkout@v6
        with:
          path: barksim
      - uses: actions/checkout@v6
        with:
          repository: nodejs/node
          ref: ${{ matrix.tests }}
          sparse-checkout: test
          path: node
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
      - run: npm run build
        working-directory: barksim
      - run: node barksim/packages/processes/conformance/run.mjs node

  fuzz:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        protocol: [raft, barkfs]
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm run build
      - name: Run a quarter of the seeds of this night
        run: >
          npm run -s barksim -- fuzz "$PROTOCOL/swarm" --shard "$SHARD/4" --time 40m --out results
          --seeds "${GITHUB_RUN_NUMBER}000000000..${GITHUB_RUN_NUMBER}999999999"
        env:
          PROTOCOL: ${{ matrix.protocol }}
          SHARD: ${{ matrix.shard }}
      # To run a failure again, download its file and pass it to `barksim replay`.
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: ${{ matrix.protocol }}-${{ matrix.shard }}
          path: results

  report:
    needs: fuzz
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    timeout-minutes: 10
    strategy:
      fail-fast: false
      matrix:
        protocol: [raft, barkfs]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - uses: actions/download-artifact@v7
        with:
          pattern: ${{ matrix.protocol }}-*
          path: results
      - run: npm run build
      - run: npm run -s barksim -- merge results/* --reporter github

  # Each scenario has a fixed baseline, not the commit of the night before, so a few percent a day add up and fail.
  speed:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        scenario: [raft/bench, raft/swarm, barkfs/swarm, counter]
    steps:
      - uses: actions/checkout@v6
        with:
          # The baselines are in the history.
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm run -s bench -- "$SCENARIO" | tee -a "$GITHUB_STEP_SUMMARY"
        env:
          SCENARIO: ${{ matrix.scenario }}

  tools:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm run -s try-as-user -- --tools all

  applications:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm run install-test-tools
      - uses: mamba-org/setup-micromamba@v2
      - run: micromamba create --yes -c conda-forge -p ~/.barksim/mongodb mongodb
      - run: npm run -s test:applications
      - run: npm run -s pack
      - run: npm install --ignore-scripts --no-package-lock && npm test
        working-directory: applications/rafts

  zoo:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm run build
      # The seeds are those of docs/internals/known-bugs.md.
      - name: Search for every known bug, and compare with that page
        run: npm run -s zoo -- --seeds 3000 --repeats 3 --compare | tee -a "$GITHUB_STEP_SUMMARY"

  raft-controls:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm run build
      - name: Fuzz a correct async Raft over each transport
        run: npx vitest run async-raft
        working-directory: packages/barksim
        env:
          BARKSIM_LONG_TESTS: 1
          ASYNC_RAFT_SEEDS: 300

  service-zoo:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm run install-test-tools
      - run: npm run build
      - name: Search for every bug of a service, and run its twin
        run: npm run -s zoo:services -- --twins 200 | tee -a "$GITHUB_STEP_SUMMARY"
