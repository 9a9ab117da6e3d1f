/** `glomers test` passes a program its arguments. */

import { expect, it } from "vitest";
import { fixture, glomersInChild, useTempDirectories } from "../utils/glomers.ts";
import { expectShown, readFindings } from "../utils/wording.ts";

const createDirectory = useTempDirectories();

// This needs the built bundle, which loads the option parser lazily.
it("a module receives the arguments after --", async () => {
  const test = [
    "test",
    "-w",
    "broadcast",
    "--node-count",
    "1",
    "--time-limit",
    "1",
    "--rate",
    "20",
    "--seed",
    "1",
  ];
  const { path } = createDirectory();
  const { code, out, err } = await glomersInChild(
    {},
    path,
    ...test,
    "--module",
    fixture("configurable-broadcast.mjs"),
    "--",
    "--mode",
    "silent",
  );
  expect([code, err]).toEqual([1, ""]);
  expectShown(out, await readFindings(path), "value-missing");
});
