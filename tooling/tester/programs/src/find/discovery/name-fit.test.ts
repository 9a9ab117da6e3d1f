import { expect, it } from "vitest";
import { readClaim } from "./name-fit.ts";

it.each<[name: string, workload: string, letters: string]>([
  ["challenge-3c-broadcast/main.go", "broadcast", "c"],
  ["ch3c/main.go", "broadcast", "c"],
  ["3-broadcast/3c/main.js", "broadcast", "c"],
  ["broadcast/c/main.go", "broadcast", "c"],
  ["cmd/3bc-gossip/main.go", "broadcast", "bc"],
  ["broadcast/c-multi-node-retry/main.go", "broadcast", "c"],
  ["broadcast/e-efficient/main.go", "broadcast", "e"],
  ["broadcast/parta/main.go", "broadcast", "a"],
  ["3a-3b-broadcast/main.go", "broadcast", "ab"],
  ["3c-e-broadcast/main.go", "broadcast", "cde"],
  ["3a-3c-3e/main.go", "broadcast", "ace"],
  ["3b_c/main.go", "broadcast", "bc"],
  ["3c-efficient/main.go", "broadcast", "c"],
  ["03-gossip.py", "broadcast", ""],
  ["src/main/java/lab/BroadcastServer.java", "broadcast", ""],
  ["src/3_broadcast/fault_tolerant.rb", "broadcast", "c"],
  ["efficient-broadcast/main.go", "broadcast", "de"],
  ["broadcast-efficiency-part-2.py", "broadcast", "e"],
  ["kafka-logs/efficient-multi-node/main.go", "kafka", "c"],
  ["txn-read-uncommitted.py", "txn-rw-register", "b"],
  ["txn-read-committed.py", "txn-rw-register", "c"],
  ["maelstrom-echo/2-unique-ids/main.go", "unique-ids", ""],
  ["pn_counter.py", "pn-counter", ""],
])("the name %s claims %s, parts '%s'", (name, workload, letters) => {
  expect(readClaim(name)).toEqual({ workload, letters });
});

it.each(["src/main.rs", "main2.py", "multi-node.py"])("the name %s claims nothing", (name) => {
  expect(readClaim(name)).toBeNull();
});

it("a word from a part's title claims that part of the challenge which the code handles", () => {
  expect(readClaim("multi-node.py", "kafka")).toEqual({ workload: "kafka", letters: "b" });
});
