# Pull requests and pushes always run the same seeds, plus your saved failures, so the result only changes when the
# code does. A change can still steer a seed into a bug that was already there. They stop at the first finding that
# the scenario doesn't accept.
# The nightly run uses new seeds each time. With `serialRuns`, its --time option also makes it try all the faults,
# whereas a pull request only tries a sample.
name: barksim

on:
  pull_request:
  push:
    branches: [main, master]
  schedule:
    - cron: '0 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    working-directory: .

jobs:
  fuzz:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        # Each scenario runs in its own job. Add new scenarios here.
        scenario: [counter]
    env:
      SCENARIO: ${{ matrix.scenario }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm ci
      - name: Saved failures and fixed seeds
        if: github.event_name == 'pull_request' || github.event_name == 'push'
        run: npx barksim fuzz "$SCENARIO" --seeds 100 --bail --out barksim-failures --reporter github
        # Fail if this takes too long. Using --time instead would silently test less on a slow machine.
        timeout-minutes: 15
      - name: Saved failures and new seeds
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: npx barksim fuzz "$SCENARIO" --seeds "${GITHUB_RUN_NUMBER}000000..${GITHUB_RUN_NUMBER}999999" --time 30m --out barksim-failures --reporter github
      # The job summary shows how to reproduce each failure. This artifact contains the shrunk runs and their pages.
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: barksim-failures-${{ strategy.job-index }}
          path: |
            barksim-failures
            sim/failures
