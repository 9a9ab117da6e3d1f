/** A mistake in a file of invariants is reported with its line, ends with 254, and gives the node no verdict. */

import { test } from "vitest";
import { glomers, useTempDirectories } from "../utils/glomers.ts";
import { expectMistake, OPTIONS, SERVER, writeInvariants } from "../utils/invariant-mistakes.ts";

const createDirectory = useTempDirectories();

test.each([
  ["has a syntax error", "export default { a b };"],
  ["cannot import ./absent", 'import "./absent";'],
  ["threw Error: to do", 'throw new Error("to do");'],
])("a file that %s is called the invariants file", async (problem, line) => {
  expectMistake(
    await glomers(writeInvariants(createDirectory(), line), ...SERVER, ...OPTIONS),
    `the invariants file ${problem}`,
  );
});
