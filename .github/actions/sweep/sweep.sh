#!/usr/bin/env bash
# Runs the sweep, and exits with its code.
set -uo pipefail

workbench=$(bash "$(dirname "${BASH_SOURCE[0]}")/../build-workbench.sh") || exit
echo "workbench=$workbench" >>"$GITHUB_OUTPUT"

# Split at any whitespace, including line breaks. The shard comes first, because all after -- goes to the node.
read -r -d '' -a options <<<"$ARGS" || true
exec node "$workbench" sweep --shard "$SHARD" "${options[@]}"
