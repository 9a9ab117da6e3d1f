# shellcheck shell=bash
# Installs the programs that `.ci/run` and `.ci/nightly` need, from Debian and conda-forge. A failure is ignored here,
# because a test fails if its language is missing, and a linter is skipped with a notice. GitHub's CI requires both.

# The environments of conda-forge are kept between runs, as Debian's packages are.
conda_folder=${XDG_CACHE_HOME:-$HOME/.cache}/glomers-ci
has_package_lists=false

install_packages() {
  command -v apt-get >/dev/null && [[ $EUID == 0 ]] || return 0
  $has_package_lists || apt-get update -qq >/dev/null 2>&1 || true
  has_package_lists=true
  apt-get install -y -qq "$@" >/dev/null 2>&1 || true
}

# Arguments: a command, and its Debian packages if they have other names.
install_command() {
  local packages=("${@:2}")
  command -v "$1" >/dev/null || install_packages "${packages[@]:-$1}"
}

# For what Debian lacks. Arguments: the packages. Prints the folder with their programs.
install_from_conda_forge() {
  local folder
  folder=$conda_folder/$(cksum <<<"$*" | cut -d ' ' -f 1)
  if [[ ! -e $folder/.complete ]]; then
    command -v micromamba >/dev/null || return 1
    rm -rf "$folder"
    micromamba create -y -q -p "$folder" --override-channels -c conda-forge "$@" >/dev/null 2>&1 || return 1
    touch "$folder/.complete"
  fi
  echo "$folder/bin"
}

# Argument: a file with a package on each line.
install_listed() {
  local packages
  read -ra packages <<<"$(grep -v '^#' "$1" | tr '\n' ' ')"
  install_from_conda_forge "${packages[@]}"
}

# Argument: the oldest version that will do.
has_rust() {
  command -v cargo >/dev/null && printf '%s\n' "$1" "$(rustc --version | cut -d ' ' -f 2)" | sort --version-sort --check=quiet
}

# Installs what the tests of both scripts need: Chromium, the templates' languages, and zsh for the docs' commands.
install_test_tools() {
  local crate folder
  install_command chromium-headless-shell
  command -v chromium-headless-shell >/dev/null || install_command chromium
  install_command go golang-go
  install_command python3
  install_command ruby
  # Debian's Rust may be too old for virtual time.
  if ! has_rust 1.70 && folder=$(install_listed .ci/rust-linters.txt); then PATH=$folder:$PATH; fi
  install_command cargo
  install_command zsh
  install_command ps procps
  for crate in serde_json tokio crossbeam-channel parking_lot rand uuid; do
    compgen -G "/usr/share/cargo/registry/$crate-[0-9]*" >/dev/null || install_packages "librust-${crate//_/-}-dev"
  done
  # Without this, the tests of a missing language would be skipped.
  export REQUIRE_LANGUAGES=1
}
