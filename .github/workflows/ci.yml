name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  linux:  # together, these are .ci/run
    strategy:
      fail-fast: false
      matrix:
        job: [readme, systems, 1/4, 2/4, 3/4, 4/4]
    runs-on: ubuntu-latest
    container:
      image: python:3.14-bookworm  # .ci/run installs Debian's packages as root
      options: --init --shm-size 2g
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0  # tests/released compares with the last release
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.job }}

  platforms:  # what .ci/windows and .ci/arm run under emulation
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest, ubuntu-24.04-arm]
        python: ["3.14", "3.15"]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
      - run: python -m pip install ".[lsp]"
      - run: python tests/platforms/compare.py
