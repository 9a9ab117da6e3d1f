/** Tests which source line a crash report names, for a process in each language. */
import { JAVASCRIPT_FILES, testCrashes } from "../utils/line-of-a-crash.ts";

const GO_FILES = {
  "main.go": `package main
import ("strings"; maelstrom "github.com/jepsen-io/maelstrom/demo/go")
func main() {
	n := maelstrom.NewNode()
	n.Handle("echo", func(msg maelstrom.Message) error {
		return n.Reply(msg, strings.Repeat("a", -1)) // HERE
	})
	n.Run()
}`,
};

const RUST_BUILD =
  "cargo build --release --quiet --offline --target-dir target --config profile.release.debug=1";

testCrashes({
  "Go, in the standard library": {
    needs: "go",
    template: "go",
    files: GO_FILES,
    build: "go build -o node .",
    subject: ["--bin", "node"],
    message: "negative Repeat count",
  },
  "JavaScript, in the template's helper": {
    template: "js",
    files: JAVASCRIPT_FILES,
    subject: ["--bin", "node.mjs"],
    message: "serialize a BigInt",
  },
  "Python, in the standard library below the template's helper": {
    needs: "python3",
    template: "python",
    files: {
      "node.py": `#!/usr/bin/env python3
from maelstrom import send, serve
def handle(body, src):
    send("n0", {"seen": {1}})  # HERE
serve(handle)`,
    },
    subject: ["--bin", "node.py"],
    message: "set is not JSON serializable",
  },
  "Ruby, in the standard library below the template's helper": {
    needs: "ruby",
    template: "ruby",
    files: {
      "node.rb": `#!/usr/bin/env ruby
require_relative "maelstrom"
serve do |body|
  send_message("n0", { mean: 0.0 / 0 }) # HERE
end`,
    },
    subject: ["--bin", "node.rb"],
    message: "NaN not allowed in JSON",
  },
  // The template's own helper needs serde_json, which may not be there offline.
  "Rust, in the standard library below a helper like the template's": {
    needs: "cargo",
    files: {
      "src/main.rs": `fn main() {
    let left = node::subtract(std::env::args().count() as u64); // HERE
    println!("{left:?}");
}`,
      "src/lib.rs": `use std::time::Duration;
pub fn subtract(seconds: u64) -> Duration { Duration::ZERO - Duration::from_secs(seconds) }`,
      "Cargo.toml": '[package]\nname = "node"\nversion = "0.1.0"\nedition = "2021"\n',
    },
    build: RUST_BUILD,
    subject: ["--bin", "target/release/node"],
    message: "overflow when subtracting durations",
  },
  "Java, in the standard library, in a package of a Maven module": {
    needs: "javac",
    files: {
      "echo/src/main/java/com/me/Node.java": `package com.me;
public class Node {
  public static void main(String[] args) {
    new java.util.ArrayList<String>().get(1); // HERE
  }
}`,
    },
    build: "javac -d echo/target echo/src/main/java/com/me/Node.java",
    subject: ["--bin", "java -cp echo/target com.me.Node"],
    message: "Index 1 out of bounds",
  },
});
