/** Applies each harmless edit to nodes that it could affect. The nightly tests cover the full table. */
import { testEditedNodes } from "../utils/edited-nodes.ts";

testEditedNodes([
  ["a correct echo", "logging"],
  ["a counter that overwrites", "logging"],
  ["a broadcast without retries", "a heartbeat"],
  ["a counter that miscounts", "40 columns"],
  ["a counter that overwrites", "a second file"],
  ["a broadcast that drops 0", "sys.path"],
  ["a crash as a process", "a huge file"],
  ["a correct Python echo", "many files"],
]);
