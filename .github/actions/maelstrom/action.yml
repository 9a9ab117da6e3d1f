name: Maelstrom
description: Tests your node with a Maelstrom workload or official Gossip Glomers challenges.
author: The authors of gossip-glomers
branding:
  icon: share-2
  color: blue

inputs:
  bin:
    description: Your program, relative to working-directory. Required with workload.
    default: ""
  workload:
    description: One of Maelstrom's workloads, such as broadcast.
    default: ""
  args:
    description: Other arguments of `maelstrom test`, separated by spaces. Arguments after `--` are passed to your node.
    default: ""
  rows:
    description: Instead of bin and workload, parts of the challenges, such as "3d 5c", for the packages in working-directory.
    default: ""
  version:
    description: Version of Maelstrom. If empty, the default of glomers.
    default: ""
  sha256:
    description: SHA-256 of that version's archive, if glomers does not know it.
    default: ""
  cli:
    description: Path to the bin.js of a glomers CLI that is already built. By default, the action builds the CLI from its own commit.
    default: ""
  java-version:
    description: Java version to install if there is none, or one older than 11.
    default: "21"
  working-directory:
    description: Folder that contains bin and receives the store.
    default: "."
  artifact:
    description: Name of an artifact for the store, saved whatever the verdict. Empty for none.
    default: ""
  artifact-retention-days:
    description: How long to keep the artifact.
    default: "14"

outputs:
  verdict:
    description: valid, invalid, unknown, or crashed.
    value: ${{ steps.run.outputs.verdict }}
  store:
    description: Absolute path of the folder with the runs.
    value: ${{ steps.prepare.outputs.store }}

runs:
  using: composite
  steps:
    - name: Check the inputs and installed tools
      id: prepare
      shell: bash
      env:
        INPUT_BIN: ${{ inputs.bin }}
        INPUT_WORKLOAD: ${{ inputs.workload }}
        INPUT_ROWS: ${{ inputs.rows }}
        INPUT_VERSION: ${{ inputs.version }}
        INPUT_SHA256: ${{ inputs.sha256 }}
        INPUT_CLI: ${{ inputs.cli }}
        INPUT_DIRECTORY: ${{ inputs.working-directory }}
      run: bash "$GITHUB_ACTION_PATH/maelstrom.sh" prepare
    - name: Install Java
      if: steps.prepare.outputs.java == 'missing'
      uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
      with:
        distribution: temurin
        java-version: ${{ inputs.java-version }}
    - name: Install gnuplot and Graphviz
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/maelstrom.sh" packages
    - name: Restore Maelstrom from the cache
      id: cache
      if: steps.prepare.outputs.cache-key != ''
      uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ${{ steps.prepare.outputs.cache-path }}
        key: ${{ steps.prepare.outputs.cache-key }}
    - name: Install Maelstrom
      shell: bash
      env:
        INPUT_BIN: ${{ inputs.bin }}
        INPUT_DIRECTORY: ${{ inputs.working-directory }}
        INPUT_VERSION: ${{ inputs.version }}
        INPUT_SHA256: ${{ inputs.sha256 }}
        CLI: ${{ steps.prepare.outputs.cli }}
      run: bash "$GITHUB_ACTION_PATH/maelstrom.sh" install
    # Saved now, because the usual save at the end of the job is skipped when the test fails.
    - name: Save Maelstrom to the cache
      if: steps.prepare.outputs.cache-key != '' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ${{ steps.prepare.outputs.cache-path }}
        key: ${{ steps.prepare.outputs.cache-key }}
    - name: Run Maelstrom
      id: run
      shell: bash
      env:
        INPUT_BIN: ${{ inputs.bin }}
        INPUT_WORKLOAD: ${{ inputs.workload }}
        INPUT_ARGS: ${{ inputs.args }}
        INPUT_ROWS: ${{ inputs.rows }}
        INPUT_DIRECTORY: ${{ inputs.working-directory }}
        CLI: ${{ steps.prepare.outputs.cli }}
        STORE: ${{ steps.prepare.outputs.store }}
      run: bash "$GITHUB_ACTION_PATH/maelstrom.sh" run
    - name: Upload the stored runs
      if: always() && inputs.artifact != '' && steps.prepare.outputs.store != ''
      uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
      with:
        name: ${{ inputs.artifact }}
        # Exclude the links to the latest runs, or those runs would be uploaded twice.
        path: |
          ${{ steps.prepare.outputs.store }}/
          !${{ steps.prepare.outputs.store }}/**/latest
          !${{ steps.prepare.outputs.store }}/**/latest/**
          !${{ steps.prepare.outputs.store }}/**/current
          !${{ steps.prepare.outputs.store }}/**/current/**
        if-no-files-found: warn
        retention-days: ${{ inputs.artifact-retention-days }}
