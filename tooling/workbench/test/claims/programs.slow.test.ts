/** A few of the programs that programs.nightly.test.ts verifies. */
import { expect, test } from "vitest";
import { useTempDirectories } from "../glomers.ts";
import { BROKEN_NODES, verifyProgram } from "./programs.ts";

const createDirectory = useTempDirectories();

test.each([
  ["own-writes-first.mjs", "final-write-unread"],
  ["one-slot-outbox.mjs", "value-missing"],
])("all claims hold about %s", async (name, headline) => {
  const node = BROKEN_NODES.find((broken) => broken.name === name) ?? expect.unreachable(name);
  expect(await verifyProgram(node, createDirectory().path)).toContain(headline);
});
