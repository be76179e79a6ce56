name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        # A newer image has another bash and other core utilities than those that our shell is compared with.
        os: [ubuntu-24.04, macos-latest]
        # Node 20 runs better-sqlite3 12, and Node 24 runs 13.
        node: [20, 24]
        # test/durations.json gives each shard about the same work.
        shard: [1/4, 2/4, 3/4, 4/4]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    env:
      SHARD: --shard=${{ matrix.shard }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - name: Allow the namespaces of the tests
        if: runner.os == 'Linux'
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - if: runner.os == 'Linux'
        run: sudo .ci/install && .ci/run "$SHARD"
      - if: runner.os == 'macOS'
        run: npm ci && npm test -- "$SHARD" && npm run test:full -- "$SHARD"
  windows:
    strategy:
      fail-fast: false
      matrix:
        node: [20, 24]
    runs-on: windows-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      # The shell "powershell" is Windows PowerShell 5. Each command has its own step, because both shells report only
      # the exit code of a step's last command.
      - shell: powershell
        run: npm start
      - shell: cmd
        run: npm start
      - shell: cmd
        run: npm run test:windows
