/** The options of a counter that fails without a proven cause. */
import { fixture } from "./glomers.ts";

export const PROGRAM = ["--module", fixture("newest-total.mjs"), "--seed", "1"];
export const COUNTER = [
  "-w",
  "g-counter",
  "--node-count",
  "3",
  "--rate",
  "300",
  "--time-limit",
  "1",
  "--latency",
  "10",
  ...PROGRAM,
];
