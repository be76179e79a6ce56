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
        os: [ubuntu-latest, macos-latest]
        # Node 20 runs better-sqlite3 12, and Node 24 runs 13.
        node: [20, 24]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - if: runner.os == 'Linux'
        run: |
          npm test
          npm run test:full -- --project full
      # Most tests of processes and of tab completion need Linux's programs and devices, such as /dev/full.
      - if: runner.os == 'macOS'
        env:
          # The default folder is behind a symbolic link, and tests compare paths.
          TMPDIR: ${{ runner.temp }}
        run: |
          npx vitest run $(find test -name '*.test.ts' | grep -vE '^test/(process|features/completion)/')
          npx vitest run test/process/package.test.ts test/process/sqliteAddon.test.ts
  windows:
    strategy:
      fail-fast: false
      matrix:
        node: [20, 24]
    runs-on: windows-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      # The shell "powershell" is Windows PowerShell 5. Each command has its own step, because both shells report only
      # the exit code of a step's last command.
      - shell: powershell
        run: npm ci
      - shell: powershell
        run: npm start
      - shell: cmd
        run: npm start
      - shell: cmd
        run: npm run test:windows
