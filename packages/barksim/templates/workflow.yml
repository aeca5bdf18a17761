# Searches for failures with seeds that no earlier run has used: briefly in pull requests, and longer every night.
name: barksim

on:
  pull_request:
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
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm ci
      - run: npx barksim fuzz counter --seeds "${GITHUB_RUN_NUMBER}000000..${GITHUB_RUN_NUMBER}999999" --time "$TIME" --reporter github
        env:
          TIME: ${{ github.event_name == 'pull_request' && '1m' || '30m' }}
      # To run a failure again, download its file and pass it to `barksim replay`.
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: barksim-failures
          path: sim/failures
