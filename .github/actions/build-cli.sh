#!/usr/bin/env bash
# Prints the path of the CLI's bin.js, and builds it first if it is missing.
#
# GitHub checks out this whole repository for an action. Building from that checkout runs exactly the commit
# that the workflow names, and no package of ours is fetched from a registry.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

bin=$PWD/tooling/tester/cli/dist/bin.js
if [[ ! -f $bin ]]; then
  sh .ci/pnpm install --frozen-lockfile >&2
  sh .ci/pnpm exec turbo run build --filter=@gossip-glomers/cli --output-logs=errors-only >&2
fi
printf '%s' "$bin"
