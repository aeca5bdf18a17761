# A pull request or a push runs the same seeds and trials every time, and the saved failures, so it fails only for its
# own change. That change can still lead a seed to a bug that was there before.
# Each night searches with seeds that no earlier run has used. With `serialRuns`, --time also makes it run all trials,
# whereas a pull request only samples those with a fault.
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
        # One job for each. Add your new scenarios here.
        scenario: [counter]
    env:
      SCENARIO: ${{ matrix.scenario }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm ci
      - name: Saved failures and fixed seeds
        if: github.event_name == 'pull_request' || github.event_name == 'push'
        run: npx barksim fuzz "$SCENARIO" --seeds 100 --out barksim-failures --reporter github
        # The budget. A step that needs longer fails, whereas --time would test less on a slow machine.
        timeout-minutes: 15
      - name: Saved failures and new seeds
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: npx barksim fuzz "$SCENARIO" --seeds "${GITHUB_RUN_NUMBER}000000..${GITHUB_RUN_NUMBER}999999" --time 30m --out barksim-failures --reporter github
      # The job summary has a command for each failure. These files have the smaller runs, and their pages.
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: barksim-failures-${{ strategy.job-index }}
          path: |
            barksim-failures
            sim/failures
