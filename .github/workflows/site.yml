# For a release, or on request: builds the browser version, and publishes it with GitHub Pages after the tests.
# Set Pages to "GitHub Actions" in the repository's settings, and allow tags v* in the environment github-pages.
name: site
on:
  workflow_call:
    inputs:
      tested:
        description: The caller has run test.yml.
        type: boolean
        required: true
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    if: ${{ !inputs.tested }}
    uses: ./.github/workflows/test.yml

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm run site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site

  publish:
    needs: [test, build]
    # Without a status function, GitHub would skip this job whenever it skips the job "test".
    if: ${{ !cancelled() && needs.build.result == 'success' && (inputs.tested || needs.test.result == 'success') }}
    concurrency: site
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
