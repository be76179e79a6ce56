# Every week, and on request: runs each suite of `npm run test:long` in its own job.
name: long
on:
  schedule:
    - cron: '17 3 * * 0'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 20
          cache: npm
      - run: npm ci
      - id: list
        run: echo "names=$(npm run --silent test:long -- --names)" >> "$GITHUB_OUTPUT"
  suite:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        name: ${{ fromJSON(needs.list.outputs.names) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    defaults:
      run:
        # This form has pipefail.
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          # The suite `releases` builds the commit of the last release.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 20
          cache: npm
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
      - uses: mamba-org/setup-micromamba@v2
      - name: Allow the network namespaces of the tests
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: sudo apt-get update && sudo .ci/install
      - if: matrix.name == 'windows'
        run: sudo apt-get install --yes wine
      - if: matrix.name == 'page'
        run: sudo apt-get install --yes webkit2gtk-driver xvfb
      - run: npm ci
      - run: npm run test:long -- ${{ matrix.name }}
