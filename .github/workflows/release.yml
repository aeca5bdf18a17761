# Packs and checks barksim and barkfs. It only publishes them if you enter the version.
#
# There's no npm token, so both packages must list this workflow as their trusted publisher on npmjs.com.
name: Release

on:
  workflow_dispatch:
    inputs:
      publish:
        description: To publish, type the version, such as 1.2.3. If empty, nothing is published.
        default: ''

permissions:
  contents: read

jobs:
  pack:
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
      - name: Check the version
        if: inputs.publish != ''
        run: |
          test "$VERSION" = "$(node -p 'require("./packages/barksim/package.json").version')"
          test "$VERSION" = "$(node -p 'require("./packages/barkfs/package.json").version')"
        env:
          VERSION: ${{ inputs.publish }}
      - run: .ci/run
      # Packing builds the supervisor for every architecture that has a compiler installed.
      - run: npm run install-test-tools -- --arm64
      - run: npm run -s check-packages -- --out tarballs
      - uses: actions/upload-artifact@v7
        with:
          name: tarballs
          path: tarballs

  publish:
    needs: pack
    if: inputs.publish != '' && github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    environment: npm
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          registry-url: https://registry.npmjs.org
      - uses: actions/download-artifact@v7
        with:
          name: tarballs
      # barkfs depends on barksim, so it goes second. A rerun publishes whichever is missing, and fails on the other.
      - name: Publish
        run: |
          status=0
          for tarball in ./barksim.tgz ./barkfs.tgz; do
            npm publish "$tarball" --access public --provenance || status=1
          done
          exit $status
