# Runs each `npm run nightly` job on its own machine. CONTRIBUTING.md describes the jobs.
name: Nightly

on:
  schedule:
    - cron: '0 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  nightly:
    name: ${{ matrix.job }}
    runs-on: ubuntu-latest
    # The emulated machine takes its kernel and packages from this Debian release.
    container: ${{ matrix.job == 'arm64' && 'node:26-bookworm' || '' }}
    timeout-minutes: 190
    strategy:
      fail-fast: false
      matrix:
        job:
          - long-tests
          - fuzz-raft
          - fuzz-barkfs
          - raft-controls
          - real-servers
          - published-bugs
          - applications
          - harm-zoo
          - zoo
          - protocol-zoo
          - service-zoo
          - litmus
          - mutants
          - stories
          - tools
          - speed
          - tests-of-node
          - templates
          - platforms
          - arm64
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # MongoDB, code-server, Kubernetes and act come from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/setup-go@v6
        with:
          go-version: '1.27'
      # Ubuntu doesn't let ordinary users set up a private network.
      - if: matrix.job == 'templates'
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm run -s nightly -- --minutes 180 ${{ matrix.job }}
      # To run a failure again, download its file and pass it to `barksim replay`.
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: ${{ matrix.job }}
          path: .barksim/nightly
          include-hidden-files: true
