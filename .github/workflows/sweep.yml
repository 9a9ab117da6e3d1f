# Sweeps each solution nightly with thousands of new seeds, in shards, and summarises the failures by cause.
name: Sweep

on:
  schedule:
    - cron: "41 2 * * *"
  workflow_dispatch:
    inputs:
      seeds:
        description: How many seeds for each challenge
        type: string
        default: "20000"

permissions:
  contents: read

concurrency:
  group: sweep-${{ github.ref }}

jobs:
  sweep:
    name: ${{ matrix.challenge }} ${{ matrix.part }}/2
    # Scheduled runs are opt-in, so that an idle copy of this repository uses no minutes.
    if: github.event_name != 'schedule' || vars.SCHEDULES == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        challenge: [echo, unique-ids, broadcast, g-counter, kafka, txn]
        part: [1, 2]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchains
      - run: pnpm install --frozen-lockfile
      - run: pnpm exec turbo run build --filter=glomers
      - name: Run the sweep
        # A step that times out fails, which leaves time for the steps below. A job that times out is cancelled.
        timeout-minutes: 50
        env:
          CHALLENGE: ${{ matrix.challenge }}
          PART: ${{ matrix.part }}
          SEEDS: ${{ inputs.seeds || '20000' }}
          NIGHT: ${{ github.run_number }}
        run: |
          workload=("$CHALLENGE")
          if [ "$CHALLENGE" = txn ]; then workload=(txn-rw-register --consistency-models read-committed); fi
          # Each night gets a different range of seeds.
          pnpm glomers sweep -w "${workload[@]}" --module "packages/$CHALLENGE" \
            --seeds "$SEEDS" --from "$((NIGHT * SEEDS))" --shard "$PART/2"
      - name: Upload the failed runs
        if: failure() || cancelled()
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: sweep-${{ matrix.challenge }}-${{ matrix.part }}
          # Exclude the links to the latest runs, or those runs would be uploaded twice.
          path: |
            store/
            !store/**/latest
            !store/**/latest/**
            !store/**/current
            !store/**/current/**
          if-no-files-found: ignore

  summary:
    name: Failures by cause
    needs: sweep
    if: failure()
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchains
      - run: pnpm install --frozen-lockfile
      - run: pnpm exec turbo run build --filter=glomers
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          pattern: sweep-*
          path: found
      - name: Summarise the failures
        run: bash .github/actions/sweep/summarise.sh tooling/tester/cli/dist/bin.js found
