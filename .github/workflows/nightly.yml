# Runs the long comparisons of `.ci/nightly`: each night, by hand, and before a release.
name: Nightly

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  nightly:
    name: Clocks, languages, browsers and versions (${{ matrix.os }})
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-26]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24
          package-manager-cache: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: "1.26"
          cache: false
      # From Ubuntu 26.04 on, WebKit's package is webkitgtk-webdriver.
      - name: WebKit, and serde_json, with which the Rust template builds offline
        if: runner.os == 'Linux'
        run: sudo apt-get update -qq && sudo apt-get install -y -qq webkit2gtk-driver xvfb xauth librust-serde-json-dev
      - name: The tested versions of Python
        id: versions
        run: jq -r 'to_entries[] | "\(.key)=\(.value)"' tooling/guests/src/python/tested-versions.json >>"$GITHUB_OUTPUT"
      - name: The oldest Python
        id: oldest
        uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: ${{ steps.versions.outputs.oldest }}
          update-environment: false
      - name: The newest Python
        id: newest
        uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: ${{ steps.versions.outputs.newest }}
          update-environment: false
      - run: bash .ci/nightly
        env:
          GLOMERS_TEST_PYTHONS: ${{ steps.oldest.outputs.python-path }}:${{ steps.newest.outputs.python-path }}
