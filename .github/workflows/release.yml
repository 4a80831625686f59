# CONTRIBUTING.md describes how to make a release.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  long:
    uses: ./.github/workflows/long.yml

  build:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: astral-sh/setup-uv@v7
      - run: uv build
        env:
          SPECTRACE_BUILD_TARGETS: all
      - name: Check that the tag, the package and the changelog have one version
        run: |
          version=${GITHUB_REF_NAME#v}
          test -f "dist/spectrace-$version.tar.gz"
          grep -E "^## $version \([0-9-]{10}\)$" CHANGELOG.md
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: dist/

  publish:
    needs: [test, long, build]
    runs-on: ubuntu-latest
    environment: pypi
    permissions:
      id-token: write  # for trusted publishing
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: packages
          path: dist/
      - uses: pypa/gh-action-pypi-publish@release/v1
