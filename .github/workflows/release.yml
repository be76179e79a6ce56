# For a tag such as v1.0.0: tests the project, attaches the package and the page to a draft of the release,
# and publishes the site.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yml

  pack:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          # A package from Node 20 also contains the SQLite addon for Node 20 on Linux.
          node-version: 20
      - name: Check that the tag names the package's version
        run: test "$GITHUB_REF_NAME" = "v$(jq --raw-output .version package.json)"
      - run: npm ci
      - run: npm run package
      - run: npm run site
      - uses: actions/upload-artifact@v7
        with:
          name: package
          path: kafka-lab-*.tgz
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        with:
          name: page
          path: site/kafka-lab.html
          if-no-files-found: error

  install:
    needs: pack
    strategy:
      matrix:
        os: [ubuntu-24.04, macos-latest]
        node: ['20', '22.14', '24', '26']
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
      - uses: actions/download-artifact@v8
        with:
          name: package
      - run: npm install --global --engine-strict ./kafka-lab-*.tgz
      - run: kafka-lab init && kafka-topics --bootstrap-server localhost:9092 --create --topic orders

  release:
    needs: [test, install]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: package
      - uses: actions/download-artifact@v8
        with:
          name: page
      - run: gh release create "$GITHUB_REF_NAME" ./kafka-lab-*.tgz kafka-lab.html --draft --verify-tag
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}

  site:
    needs: [test, install]
    uses: ./.github/workflows/site.yml
    with:
      tested: true
    permissions:
      contents: read
      pages: write
      id-token: write
