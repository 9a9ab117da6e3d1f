/** A few of the programs that claims-about-programs.nightly.test.ts verifies. */
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { expect, test } from "vitest";
import { BROKEN_NODES, verifyProgram } from "../utils/claims-about-programs.ts";
import { useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

test.each([
  ["one-slot-outbox.mjs", "value-missing"],
  ...includeIfNightly(["own-writes-first.mjs", "final-write-unread"]),
])("all claims hold about %s", async (name, headline) => {
  const node = BROKEN_NODES.find((broken) => broken.name === name) ?? expect.unreachable(name);
  expect(await verifyProgram(node, createDirectory().path)).toContain(headline);
});
