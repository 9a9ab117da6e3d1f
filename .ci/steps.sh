# shellcheck shell=bash
# Times the steps of `.ci/run` and `.ci/nightly`, which source this file. The times are printed at the exit.

step_name=""
step_start=0
step_times=""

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

print_times() {
  local code=$?
  [[ $code == 0 ]] || step_name+=" (FAILED)"
  end_step
  printf '\n== Times\n%s%5d s  in all\n' "$step_times" "$SECONDS"
}
trap print_times EXIT
