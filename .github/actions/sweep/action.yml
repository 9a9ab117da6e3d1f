name: Sweep
description: Tests your node under many different faults, and reports each failure once, with the smallest run that reproduces it.
author: The authors of gossip-glomers
branding:
  icon: search
  color: blue

inputs:
  args:
    description: Options of `glomers sweep`, separated by spaces, such as "-w broadcast --bin ./node --seeds 100".
    required: true
  shard:
    description: Part of the seeds to run, such as 2/4, to share them between jobs.
    default: 1/1
  artifact:
    description: Name of the artifact for failing runs. Must be unique for each job.
    default: sweep

runs:
  using: composite
  steps:
    - name: Run the sweep
      id: sweep
      shell: bash
      env:
        ARGS: ${{ inputs.args }}
        SHARD: ${{ inputs.shard }}
      run: bash "$GITHUB_ACTION_PATH/sweep.sh"
    # A job that times out counts as cancelled, not as failed.
    - name: Summarise the failures
      if: (failure() || cancelled()) && steps.sweep.outputs.cli != ''
      shell: bash
      env:
        CLI: ${{ steps.sweep.outputs.cli }}
      run: bash "$GITHUB_ACTION_PATH/summarise.sh" "$CLI" store
    - name: Upload the failed runs
      if: failure() || cancelled()
      uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
      with:
        name: ${{ inputs.artifact }}
        path: |
          store/
          !store/**/latest
          !store/**/latest/**
          !store/**/current
          !store/**/current/**
        if-no-files-found: ignore
