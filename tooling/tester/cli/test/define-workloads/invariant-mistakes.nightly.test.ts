/** An endless loop in a file of invariants is stopped by a limit in real time. */

import { test } from "vitest";
import { fixture, glomersInChild, useTempDirectories } from "../utils/glomers.ts";
import { expectMistake, OPTIONS, SERVER, writeInvariants } from "../utils/invariant-mistakes.ts";

const createDirectory = useTempDirectories();

const IN_MONITOR = 'export default { "one holder": () => () => { for (;;); } };';
const STUCK_INVARIANT = 'the invariant "one holder" does not return';
const PROGRAM = ["sweep", "--module", fixture("local-locks.mjs"), "--seeds", "1"];

test.each([
  ["at the top level", "for (;;);", SERVER, "the invariants file does not finish loading"],
  ["in a monitor", IN_MONITOR, SERVER, STUCK_INVARIANT],
  ["in a monitor that a worker thread calls", IN_MONITOR, PROGRAM, STUCK_INVARIANT],
])("an endless loop %s is stopped, and reported with its line", async (_, line, command, message) => {
  const path = writeInvariants(createDirectory(), line);
  expectMistake(await glomersInChild({ GLOMERS_STEP_SECONDS: "1" }, path, ...command, ...OPTIONS), message);
});
