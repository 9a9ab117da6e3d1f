# Runs each solution on the real Maelstrom, through Turborepo's task `maelstrom`.
# A solution that passed before is a cache hit until its bin, its rows or the code that judges it changes.
name: Maelstrom

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "23 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: maelstrom-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  list:
    name: Find the solutions
    # Scheduled runs are opt-in, so that an idle copy of this repository uses no minutes.
    if: github.event_name != 'schedule' || vars.SCHEDULES == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      packages: ${{ steps.list.outputs.packages }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: list
        run: |
          packages=$(sh .ci/solutions)
          echo "packages=$packages" >>"$GITHUB_OUTPUT"

  solution:
    name: ${{ matrix.package }}
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        package: ${{ fromJSON(needs.list.outputs.packages) }}
    env:
      PACKAGE: ${{ matrix.package }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchains
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: "21.0.12"
      - name: Restore the Turborepo cache
        uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: .turbo/cache
          key: maelstrom-task-${{ matrix.package }}-${{ github.sha }}
          restore-keys: maelstrom-task-${{ matrix.package }}-
      - name: Cache the Maelstrom download
        uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: ~/.cache/glomers/maelstrom
          key: maelstrom-release-${{ hashFiles('tooling/tester/core/maelstrom/src/release.ts') }}
      - run: pnpm install --frozen-lockfile
      - run: pnpm exec turbo run build --filter=@gossip-glomers/cli
      - name: Install Maelstrom, gnuplot and Graphviz
        run: |
          bash .github/actions/maelstrom/maelstrom.sh packages
          node tooling/tester/cli/dist/bin.js maelstrom install
      - name: Run the challenges
        # A step that times out fails, so its runs are uploaded. A job that times out is cancelled.
        timeout-minutes: 25
        env:
          # Nightly and manual runs ignore the cache: Maelstrom chooses other faults every time.
          TURBO_FORCE: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
        run: sh .ci/maelstrom-job "$PACKAGE"
      - name: Show the results
        if: ${{ !cancelled() }}
        run: |
          summary=packages/$PACKAGE/maelstrom/summary.md
          if [ -f "$summary" ]; then cat "$summary" >>"$GITHUB_STEP_SUMMARY"; fi
      - name: Upload the runs on failure
        if: failure()
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: maelstrom-${{ matrix.package }}
          # Exclude the links to the latest runs, or those runs would be uploaded twice.
          path: |
            packages/${{ matrix.package }}/store/
            !packages/**/latest
            !packages/**/latest/**
            !packages/**/current
            !packages/**/current/**
          if-no-files-found: ignore

  # A branch's rules can require this job, whichever solutions there are.
  all:
    name: All solutions
    needs: solution
    # Run after a failure too, because GitHub would count a skipped job as passed.
    if: always() && (github.event_name != 'schedule' || vars.SCHEDULES == 'true')
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - env:
          RESULT: ${{ needs.solution.result }}
        run: test "$RESULT" = success
