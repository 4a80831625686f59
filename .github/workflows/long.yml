# Each week this draws new seeds. A release calls it with the fixed ones.
name: Long tests

on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_call:

permissions:
  contents: read

jobs:
  long:  # the tests that .ci/run leaves out, divided among machines
    strategy:
      fail-fast: false
      matrix:
        share: [1/6, 2/6, 3/6, 4/6, 5/6, 6/6]
    runs-on: ubuntu-latest
    container:
      image: python:3.14-bookworm
      options: --init --shm-size 2g
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/long ${{ matrix.share }}
        env:
          SPECTRACE_SEED: ${{ github.event_name == 'schedule' && github.run_number || 0 }}
