/** Applies a few harmless edits to nodes that they could affect. The nightly tests cover the full table. */
import { testEditedNodes } from "../utils/edited-nodes.ts";

testEditedNodes([
  ["a counter that overwrites", "logging"],
  ["a counter that miscounts", "40 columns"],
  ["a crash as a process", "a huge file"],
]);
