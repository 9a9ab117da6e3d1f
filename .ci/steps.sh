# shellcheck shell=bash
# Times the steps of `.ci/run` and `.ci/nightly`, which source this file. The times are printed at the exit.

step_name=""
step_start=0
step_times=""
background_pid=""
background_log=""

end_step() {
  [[ -z $step_name ]] || step_times+=$(printf '%5d s  %s' $((SECONDS - step_start)) "$step_name")$'\n'
}

# Argument: the name of the step that begins.
step() {
  end_step
  step_name=$1
  step_start=$SECONDS
  printf '\n== %s\n' "$step_name"
}

# Arguments: a command, which runs beside the next steps. It has a process group of its own, so that a failure of one
# of those steps can stop all its processes.
start_in_background() {
  background_log=$(mktemp)
  set -m
  "$@" </dev/null >"$background_log" 2>&1 &
  background_pid=$!
  set +m
}

# Prints the output of the command in the background, and returns its exit code.
wait_for_background() {
  local code=0
  wait "$background_pid" || code=$?
  background_pid=""
  cat "$background_log"
  return "$code"
}

stop_background() {
  if [[ -n $background_pid ]]; then
    kill -- "-$background_pid" 2>/dev/null || true
    wait "$background_pid" 2>/dev/null || true
  fi
  [[ -z $background_log ]] || rm -f "$background_log"
}

finish() {
  local code=$?
  stop_background
  [[ $code == 0 ]] || step_name+=" (FAILED)"
  end_step
  printf '\n== Times\n%s%5d s  in all\n' "$step_times" "$SECONDS"
}
trap finish EXIT
