# Runs `.ci/run` and `.ci/nightly` weekly on the newest release of each toolchain. Nothing depends on this workflow. Its
# failure says what users will meet, and what must be fixed before `.github/actions/toolchains` can be updated.
name: Newest toolchains

on:
  schedule:
    - cron: "47 4 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  newest:
    name: ${{ matrix.script }} (${{ matrix.os }})
    # Scheduled runs are opt-in, so that an idle copy of this repository uses no minutes.
    if: github.event_name != 'schedule' || vars.SCHEDULES == 'true'
    runs-on: ${{ matrix.os }}
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-26]
        script: [.ci/run, .ci/nightly]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # check:changesets compares each package with its last release.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/toolchains
        with:
          tests: nightly
          versions: newest
      - name: Run the README's start command
        run: npx -y pnpm@12 start
      - env:
          SCRIPT: ${{ matrix.script }}
        run: bash "$SCRIPT"
