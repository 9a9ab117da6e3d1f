#!/usr/bin/env bash
# The steps of the action. The argument selects one: prepare, packages, install or run.
#
# Each step reads its inputs from the environment and writes its outputs to GITHUB_OUTPUT, so the tests can
# run the steps without GitHub.
#
# macOS still has bash 3.2, in which an empty array is an unset variable: hence the ${array[@]+"${array[@]}"}.
set -euo pipefail

repository=$(cd "${BASH_SOURCE[0]%/*}/../../.." && pwd)

# Writes to stderr, because stdout may be captured in a variable. The runner reads commands from both.
fail() {
  printf '::error::Maelstrom action: %s\n' "$1" >&2
  exit 1
}

output() {
  # A value of several lines would be read as several outputs.
  [[ $2 != *$'\n'* ]] || fail "$1 has several lines: give it as one"
  printf '%s=%s\n' "$1" "$2" >>"$GITHUB_OUTPUT"
}

# Prints the first quoted value of the key $1 in the file $2.
read_quoted_value() {
  sed -n "s/^.*$1[\"']\{0,1\}: *[\"']\([^\"']*\)[\"'].*$/\1/p" "$2" | head -n 1
}

prepare() {
  check_inputs
  check_node
  # Assigned first, because `set -e` ignores a failure inside a command's arguments.
  local found
  found=$(find_cli)
  output cli "$found"
  output java "$(java_state)"
  output store "$(cd "$INPUT_DIRECTORY" && pwd)/store"
  # An installation named by the environment is not cached.
  if [[ -n ${GLOMERS_MAELSTROM:-} ]]; then
    output cache-key ""
    return
  fi
  output cache-path "$(cache_folder)"
  output cache-key "$(cache_key)"
}

check_inputs() {
  # Git for Windows provides bash, so nothing would have failed before this point.
  case $(uname -s) in
    MINGW* | MSYS* | CYGWIN*) fail "Maelstrom does not run on Windows: use a runner with Linux or macOS" ;;
  esac
  if [[ -n $INPUT_ROWS ]]; then
    [[ -z $INPUT_BIN && -z $INPUT_WORKLOAD ]] || fail "rows name their own bins and workloads: give rows, or bin and workload"
  else
    [[ -n $INPUT_BIN && -n $INPUT_WORKLOAD ]] || fail "nothing to run: give bin and workload, or rows"
  fi
  [[ -d $INPUT_DIRECTORY ]] || fail "working-directory $INPUT_DIRECTORY is not there: check out the repository first"
  [[ -z $INPUT_SHA256 || -n $INPUT_VERSION ]] || fail "sha256 is of no version: give version, too"
  [[ -z $INPUT_SHA256 || $INPUT_SHA256 =~ ^[0-9a-f]{64}$ ]] || fail "sha256 must be 64 hexadecimal digits in lower case"
}

check_node() {
  local found oldest
  found=$(node -p process.versions.node 2>/dev/null) || fail "node is missing: use actions/setup-node before"
  oldest=$(read_quoted_value '"node' "$repository/package.json" | tr -d '>=')
  printf '%s\n' "$oldest" "$found" | sort -C -t . -k 1,1n -k 2,2n ||
    fail "Node $found is too old for glomers: use actions/setup-node with $oldest or newer before"
}

# Prints the path of the CLI's bin.js.
find_cli() {
  if [[ -n $INPUT_CLI ]]; then
    [[ -f $INPUT_CLI ]] || fail "cli $INPUT_CLI is not there: build it first"
    (cd "$(dirname "$INPUT_CLI")" && printf '%s/%s' "$PWD" "$(basename "$INPUT_CLI")")
    return
  fi
  bash "$repository/.github/actions/build-cli.sh"
}

java_state() {
  local version
  version=$(java -version 2>&1 | sed -n 's/^.* version "\([0-9][0-9]*\).*$/\1/p' | head -n 1) || version=""
  if [[ -n $version ]] && ((version >= 11)); then printf present; else printf missing; fi
}

# The folder that `glomers maelstrom install` installs into.
cache_folder() {
  if [[ $(uname -s) == Darwin ]]; then
    printf '%s/glomers/maelstrom' "${XDG_CACHE_HOME:-$HOME/Library/Caches}"
  else
    printf '%s/glomers/maelstrom' "${XDG_CACHE_HOME:-$HOME/.cache}"
  fi
}

# The key contains the archive's checksum, so it identifies the cached content.
cache_key() {
  local release=$repository/tooling/tester/core/maelstrom/src/release.ts version=$INPUT_VERSION sha256=$INPUT_SHA256
  version=${version:-$(read_quoted_value version "$release")}
  if [[ -z $sha256 ]]; then
    sha256=$(sed -n "/version: \"$version\"/,/sha256/s/^.*sha256: \"\([0-9a-f]*\)\".*$/\1/p" "$release" | head -n 1)
  fi
  printf 'maelstrom-%s-%s' "$version" "${sha256:-unknown}"
}

as_root() {
  if ((EUID == 0)); then "$@"; else sudo "$@"; fi
}

packages() {
  local missing=()
  command -v gnuplot >/dev/null || missing+=(gnuplot)
  command -v dot >/dev/null || missing+=(graphviz)
  ((${#missing[@]} > 0)) || return 0
  if command -v apt-get >/dev/null; then
    # gnuplot-nox plots to files without depending on X11.
    as_root apt-get update -qq
    as_root apt-get install -y -qq --no-install-recommends "${missing[@]/#gnuplot/gnuplot-nox}"
  elif command -v dnf >/dev/null; then
    as_root dnf install -y -q "${missing[@]}"
  elif command -v brew >/dev/null; then
    brew install --quiet "${missing[@]}"
  else
    printf '::warning::Maelstrom action: %s missing, and no package manager that is known: install it before\n' "${missing[*]}"
  fi
}

glomers() {
  node "$CLI" "$@"
}

install() {
  if [[ -z ${GLOMERS_MAELSTROM:-} ]]; then
    local arguments=()
    [[ -z ${INPUT_VERSION:-} ]] || arguments+=(--version "$INPUT_VERSION")
    [[ -z ${INPUT_SHA256:-} ]] || arguments+=(--sha256 "$INPUT_SHA256")
    glomers maelstrom install ${arguments[@]+"${arguments[@]}"}
  fi
  # The doctor only warns. Its findings help to explain a failure of the run.
  local bin=()
  [[ -z ${INPUT_BIN:-} ]] || bin=(--bin "$INPUT_BIN")
  (cd "$INPUT_DIRECTORY" && glomers maelstrom doctor ${bin[@]+"${bin[@]}"}) ||
    printf '::warning::Maelstrom action: the doctor has found something, see above\n'
}

run() {
  local summary log code=0 command=()
  summary=$(mktemp)
  log=$(mktemp)
  if [[ -n $INPUT_ROWS ]]; then
    local rows=()
    read -r -d '' -a rows <<<"${INPUT_ROWS//,/ }" || true
    command=(maelstrom challenges "${rows[@]}" --store "$STORE" --summary "$summary")
  else
    local args=()
    # Split at whitespace only, without globbing or quoting.
    read -r -d '' -a args <<<"$INPUT_ARGS" || true
    command=(maelstrom test -w "$INPUT_WORKLOAD" --bin "$INPUT_BIN" --store "$STORE" ${args[@]+"${args[@]}"})
  fi
  (cd "$INPUT_DIRECTORY" && glomers "${command[@]}") 2>&1 | tee "$log" || code=${PIPESTATUS[0]}
  local verdict
  verdict=$(verdict_for_code "$code")
  output verdict "$verdict"
  summarise "$verdict" "$code" "$summary" "$log" >>"$GITHUB_STEP_SUMMARY"
  rm -f "$summary" "$log"
  ((code == 0)) || printf '::error::Maelstrom action: %s is %s (exit code %s)\n' "${INPUT_ROWS:-$INPUT_WORKLOAD}" "$verdict" "$code"
  return "$code"
}

# Maelstrom's own exit codes.
verdict_for_code() {
  case $1 in
    0) printf valid ;;
    1) printf invalid ;;
    2) printf unknown ;;
    *) printf crashed ;;
  esac
}

# Arguments: the verdict, the exit code, the CLI's summary file, and its log. Prints the summary if
# there is one, and otherwise the end of the log.
summarise() {
  if [[ -s $3 ]]; then
    cat "$3"
    return
  fi
  printf '### Maelstrom: %s\n\nVerdict: **%s** (exit code %s)\n' "${INPUT_ROWS:-$INPUT_WORKLOAD}" "$1" "$2"
  [[ -s $4 ]] || return 0
  # A node's output is unlikely to close a fence of tildes. Colour codes are removed, and lines are truncated,
  # because GitHub does not show a summary that is too long.
  printf '\n~~~~~~\n'
  # A node's output may not be valid UTF-8, which macOS's sed and cut reject in other locales.
  tail -n 60 "$4" | LC_ALL=C sed $'s/\x1b\\[[0-9;]*m//g' | LC_ALL=C cut -c 1-1000
  printf '~~~~~~\n'
}

case ${1:-} in
  prepare | packages | install | run) "$1" ;;
  *) fail "no step \"${1:-}\": name one of prepare, packages, install, run" ;;
esac
