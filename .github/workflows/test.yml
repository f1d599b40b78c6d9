# Runs every test on Linux. On Windows and macOS, it checks that the lab builds, runs and saves a page.
name: test
on:
  push:
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    env:
      LAB_SHARD: ${{ matrix.shard }}/4
      LAB_REQUIRE_BROWSER: 1
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: bash .ci/install-packages
      - run: npm run test:full
  other-systems:
    runs-on: ${{ matrix.system }}
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm run build
      - run: npm run --silent lab -- run raft --scenario election-and-write --html run.html
      - run: npm run --silent lab -- replay run.html
      - run: npx vitest run --project unit src/setup/hosting.test.ts src/app/share
