/** This test is not quick only so that an edit of the page does not repeat the quick tests. */
import { readFileSync } from "node:fs";
import { CHALLENGES } from "@gossip-glomers/engine/data";
import { expect, it } from "vitest";

it("docs/reference/challenges.md has the options of every official run", () => {
  const page = readFileSync(new URL("../../../docs/reference/challenges.md", import.meta.url), "utf8");
  const official = CHALLENGES.filter(({ limit }) => limit !== null);
  expect(page).toContain(official.map(({ id, args }) => `| ${id} | \`${args}\` |`).join("\n"));
});
