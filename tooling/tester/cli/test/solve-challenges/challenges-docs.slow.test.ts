/** These tests are fast. They are in the slow tier so that editing the docs does not rerun the quick tier. */
import { readFileSync } from "node:fs";
import { ATTEMPT_TABLE, PARTS } from "@gossip-glomers/challenges";
import { expect, it } from "vitest";

const page = readFileSync(new URL("../../../../../docs/reference/challenges.md", import.meta.url), "utf8");
const attemptsPage = readFileSync(
  new URL("../../../../../docs/internals/attempts.md", import.meta.url),
  "utf8",
);

it("docs/reference/challenges.md has the options of every official test", () => {
  const official = PARTS.filter(({ limit }) => limit !== null);
  expect(page).toContain(official.map(({ id, args }) => `| ${id} | \`${args}\` |`).join("\n"));
});

it("docs/internals/attempts.md has the rules of the table of attempts, in their order", () => {
  const rules = [...attemptsPage.matchAll(/^\| (\d+) \| (.+?) \|/gm)].map(
    ([, number, cause]) => `${number} ${cause}`,
  );
  expect(rules).toEqual(ATTEMPT_TABLE.map(({ cause }, index) => `${index + 1} ${cause}`));
});
