# Runs `.ci/nightly` every night, on demand, and before a release.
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
    name: Nightly tests (${{ matrix.os }})
    # Scheduled runs are opt-in, so that an idle copy of this repository uses no minutes.
    if: github.event_name != 'schedule' || vars.SCHEDULES == 'true'
    runs-on: ${{ matrix.os }}
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        # A release starts with a push. In a private repository, the only macOS job of a push is in ci.yml.
        os: ${{ fromJSON(github.event.repository.private && github.event_name == 'push' && '["ubuntu-24.04"]' || '["ubuntu-24.04", "macos-26"]') }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # The rehearsal writes changelogs, which name commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/toolchains
        with:
          tests: nightly
      - run: bash .ci/nightly
