#!/usr/bin/env bash
# Runs the sweep, and exits with its code.
set -uo pipefail

cli=$(bash "$(dirname "${BASH_SOURCE[0]}")/../build-cli.sh") || exit
echo "cli=$cli" >>"$GITHUB_OUTPUT"

# Split at any whitespace, including line breaks. The shard comes first, because all after -- goes to the node.
read -r -d '' -a options <<<"$ARGS" || true
exec node "$cli" sweep --shard "$SHARD" "${options[@]}"
