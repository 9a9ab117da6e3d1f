/**
 * Output from a node or a build must never act as a GitHub workflow command. Only our own annotations may.
 */
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { expect, it } from "vitest";
import { expectOnlyOurOrders, testEcho } from "../utils/forged-workflow-commands.ts";

it.each([
  ["a build", ["--bin", "crash.mjs", "--build", "./crash.mjs"]],
  ["a module's console", ["--module", "server.mjs", "--log-stderr"]],
  ...includeIfNightly(
    ["--log-stderr", ["--module", "program.mjs", "--log-stderr"]],
    ["a crash", ["--module", "exits.mjs"]],
  ),
])("%s gives no orders", (_, args) => {
  expectOnlyOurOrders(...args);
});

it("--json keeps the node's text", () => {
  const { stdout } = testEcho("--module", "program.mjs", "--json");
  expect(stdout).not.toContain("##[");
  expect(JSON.parse(stdout).tests[0].findings[0].headline).toContain("##[error]forged");
});
