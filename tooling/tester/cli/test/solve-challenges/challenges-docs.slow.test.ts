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

it("docs/reference/challenges.md has every condition, with its parts", () => {
  const official = PARTS.filter(({ limit }) => limit !== null);
  const uses = official.flatMap(({ id, conditions }) => conditions.map((condition) => ({ id, condition })));
  const rows = Map.groupBy(uses, ({ condition }) => `${condition.text} | ${condition.details ?? ""}`.trim())
    .entries()
    .map(([cells, group]) => {
      const ids = group.length === official.length ? "all" : group.map(({ id }) => id).join(", ");
      return `| ${ids} | ${cells} |`;
    })
    .toArray();
  const common = rows.filter((row) => row.startsWith("| all"));
  const others = rows.filter((row) => !common.includes(row));
  const table = ["| parts | condition | details |", "|---|---|---|", ...common, ...others].join("\n");
  expect(page).toContain(`\n${table}\n\n`);
});

it("docs/internals/attempts.md has the rules of the table of attempts, in their order", () => {
  const rules = [...attemptsPage.matchAll(/^\| (\d+) \| (.+?) \|/gm)].map(
    ([, number, cause]) => `${number} ${cause}`,
  );
  expect(rules).toEqual(ATTEMPT_TABLE.map(({ cause }, index) => `${index + 1} ${cause}`));
});
