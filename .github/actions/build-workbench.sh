#!/usr/bin/env bash
# Builds the CLI, links it as tooling/workbench/dist/bin.js, and prints that path.
#
# Users copy the workflow in docs/reference/ci.md, which runs this script and that path from an unpinned clone.
# So neither may be renamed.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

bin=$(bash .github/actions/build-cli.sh)
link=$PWD/tooling/workbench/dist/bin.js
mkdir -p "$(dirname "$link")"
# The link is relative, so that the clone can be moved. It replaces any outdated build at that path.
ln -sf "../../../${bin#"$PWD/"}" "$link"
printf '%s' "$link"
