#!/usr/bin/env bash
# Writes the job's summary after a sweep that failed or timed out.
#
# Arguments: the CLI's bin.js, and the folder with the stored runs.
set -uo pipefail

failures=$(node "$1" failures "$2")
code=$?
if ((code == 0)); then
  failures="The sweep did not pass, but stored no failure. It may have timed out, or could not start: see its log."
fi
printf '%s\n' "$failures" | tee -a "$GITHUB_STEP_SUMMARY"
# Code 1 means that failures were listed.
((code <= 1))
