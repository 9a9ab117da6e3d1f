# shellcheck shell=bash

# Arguments: a version of Node, and a scratch folder. Installs that version from npm, and prints its `bin` folder.
fetch_node() {
  npm install --silent --no-save --prefix "$2/$1" "node-linux-$(node -p process.arch)@$1" >&2
  echo "$2/$1/node_modules/node-linux-"*/bin
}

if [[ $(uname) != Linux ]]; then
  echo "NOT RUN: npm has these versions of Node for every processor only on Linux."
  exit
fi
