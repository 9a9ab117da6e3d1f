/** Shrinking a stored run must preserve its `--even-turns` setting. */
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { copyRun, findDebugArguments } from "../utils/client-turns.ts";
import { fixture, glomers } from "../utils/glomers.ts";

test("a run of a release whose clients took even turns shrinks, although its seed passes with Maelstrom's turns", async () => {
  const path = copyRun(fixture("even-turns-run"));
  const args = (await findDebugArguments(path)).filter((word) => word !== "--even-turns");
  expect((await glomers(path, ...args)).code).toBe(exitCode.valid);
  expect((await glomers(path, "shrink", "store/latest")).code).toBe(exitCode.valid);
  expect((await glomers(path, "shrink", "run")).code).toBe(exitCode.invalid);
});
