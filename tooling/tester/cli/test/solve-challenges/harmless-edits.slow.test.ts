/** Applies each harmless edit to nodes that it could affect. The nightly tests cover the full table. */
import { testEditedNodes } from "../utils/edited-nodes.ts";

testEditedNodes([
  ["a counter that overwrites", "logging"],
  ["a counter that miscounts", "40 columns"],
  ["a counter that overwrites", "a second file"],
  ["a crash as a process", "a huge file"],
]);
