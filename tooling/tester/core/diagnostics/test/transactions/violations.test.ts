/** Tests the explanations of violations that only our complete checks find, and Elle misses. */

import {
  concurrent,
  generateSmallHistory,
  ok,
  serial,
  toOperations,
  VIOLATIONS_THAT_ELLE_MISSES,
} from "@gossip-glomers/checkers/testing";
import { runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { checkListAppend, checkRwRegister } from "../checkers-with-findings.ts";
import { formatStory } from "../format-story.ts";

test("each kind of violation is explained with its operations and its proof", async () => {
  const explanations = VIOLATIONS_THAT_ELLE_MISSES.map(({ title, write, model, anomaly, history }) => {
    const check = write === "append" ? checkListAppend : checkRwRegister;
    const { findings } = check(runOfHistory(history), { consistencyModels: [model] });
    expect(findings).toMatchObject([{ kind: anomaly, severity: "error" }]);
    return [
      `# ${title} (${model})`,
      ...findings.flatMap((finding) => [formatStory(finding), ...finding.details]),
    ].join("\n");
  });
  await expect(`${explanations.join("\n\n")}\n`).toMatchFileSnapshot("violations.txt");
});

test("every invalid random history has an explanation that shows operations", () => {
  const models = [
    "read-uncommitted",
    "strong-read-committed",
    "read-atomic",
    "causal",
    "strong-snapshot-isolation",
    "serializable",
    "strict-serializable",
  ];
  const unexplained: number[] = [];
  for (let seed = 0; seed < 1_400; seed++) {
    const dataType = seed % 2 === 0 ? "list" : "register";
    const check = dataType === "list" ? checkListAppend : checkRwRegister;
    const run = runOfHistory(toOperations(generateSmallHistory(seed, { dataType })));
    const { analysis, findings } = check(run, { consistencyModels: [models[seed % models.length] ?? ""] });
    if (analysis.kind !== "transactions" || analysis.violated === null) continue;
    if (!findings[0]?.story.steps.length) unexplained.push(seed);
  }
  expect(unexplained).toStrictEqual([]);
});

test("write skew is blamed on real time only under a model that respects real time", () => {
  const run = runOfHistory(serial(ok("[[:r 1 nil] [:append 2 1]]"), ok("[[:r 2 nil] [:append 1 1]]")));
  const headlineUnder = (model: string) =>
    checkListAppend(run, { consistencyModels: [model] }).findings[0]?.story.phrases.headline.id;
  expect(headlineUnder("serializable")).toBe("txn-write-skew");
  expect(headlineUnder("strict-serializable")).toBe("txn-stale-read");
});

test("an undecided model says what was and what was not ruled out", () => {
  const longFork = concurrent(
    ok("[[:w 1 1]]"),
    ok("[[:w 2 1]]"),
    ok("[[:r 1 1] [:r 2 nil]]"),
    ok("[[:r 1 nil] [:r 2 1]]"),
  );
  const repeated = serial(ok("[[:w 1 1]]"), ok("[[:w 1 1]]"), ok("[[:w 1 2]]"), ok("[[:r 1 1]]"));
  const verdicts = [
    checkRwRegister(runOfHistory(longFork), { consistencyModels: ["prefix"] }),
    checkRwRegister(runOfHistory(repeated)),
    checkRwRegister(runOfHistory(serial(ok("[[:w 1 1]]"), ok("[[:r 1 1]]"))), { maxSteps: 0 }),
  ];
  expect(
    verdicts.map(({ findings }) => findings[0]?.story.phrases.because.map(({ id }) => id)),
  ).toStrictEqual([
    ["no-complete-check", "weaker-model-holds"],
    ["read-is-ambiguous", "advice-write-unique-values"],
    ["search-out-of-budget"],
  ]);
});
