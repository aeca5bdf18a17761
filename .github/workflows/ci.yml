name: CI

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  checks:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # For MongoDB, the editor and actionlint.
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/setup-go@v6
        with:
          go-version: '1.27'
      - run: .ci/run

  # Runs the README's two commands with only Node.js and npm. Tests for servers that aren't installed are skipped.
  systems:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm run demo
      - run: npm test
        if: ${{ !cancelled() }}
      # A real BarkFS cluster is too slow for `npm test`, but it depends on the system more than most tests.
      - run: npm run test:long -- gateway.long
        if: ${{ !cancelled() }}
