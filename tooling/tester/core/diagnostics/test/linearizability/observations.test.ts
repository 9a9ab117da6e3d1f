import { checkLinearizableByKey } from "@gossip-glomers/checkers";
import { historyOf, Script, withError } from "@gossip-glomers/checkers/testing";
import { keyword, type Operation, runOfEvents, runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { judgeAndDiagnose } from "../checkers-with-findings.ts";

const OPTIONS = { availability: null, maelstromCompat: false, origin: "bare history" } as const;

function findingsOf(history: readonly Operation[], maelstromCompat = false) {
  return judgeAndDiagnose(runOfHistory(history), checkLinearizableByKey, { ...OPTIONS, maelstromCompat })
    .findings;
}

const LOST_KEY = withError(
  historyOf(`
    0 invoke write 3
    0 ok     write 3
    1 invoke read  nil
    1 ok     read  3
    1 invoke read  nil
    1 fail   read  nil`),
  "key-does-not-exist",
);

test("a lost key is shown with its write, and a second finding says that Maelstrom accepts it", () => {
  const [violation, disagreement, ...others] = findingsOf(LOST_KEY);
  expect(violation).toMatchObject({ kind: "not-linearizable", severity: "error", operations: [1, 5] });
  expect(violation?.story.headline).toBe(
    "process 1 was told that the register does not exist, although it had held value 3.",
  );
  expect(disagreement?.story.phrases).toMatchObject({
    headline: { id: "stricter-than-maelstrom" },
    because: [{ id: "maelstrom-overlooks", params: { oversight: "linearizability" } }],
  });
  expect(others).toEqual([]);
});

test("a data race does not replace the reason why Maelstrom overlooks a lost key", () => {
  const source = { file: "main.go", line: 1, text: "count++" };
  const access = { kind: "write", expression: "count", source, message: null } as const;
  const fault = { fault: "data-race", isMap: false, first: access, second: access } as const;
  const nodeFaults = [{ kind: "fault", at: 1, node: "n0", fault }] as const;
  const run = { ...runOfHistory(LOST_KEY), nodeFaults };
  const { findings } = judgeAndDiagnose(run, checkLinearizableByKey, OPTIONS);
  expect(findings.map(({ kind }) => kind)).toContain("data-race");
  expect(findings.find(({ kind }) => kind === "verdicts-differ")?.story.phrases.because).toEqual([
    { id: "maelstrom-overlooks", params: { oversight: "linearizability" } },
  ]);
});

test("under Maelstrom's verdict, a lost key is a warning", () => {
  expect(findingsOf(LOST_KEY, true).map(({ kind, severity }) => [kind, severity])).toEqual([
    ["missing-key", "warning"],
    ["verdicts-differ", "warning"],
  ]);
});

test.each([
  ["n0", true],
  ["n1", false],
])("a kill of %s is shown and blamed only if that node replied", (killed, isBlamed) => {
  const script = new Script();
  script.operation(0, 0, "n0", "write", [0, 3], { at: 5, type: "ok", reply: { type: "write_ok" } });
  const error = [keyword("key-does-not-exist"), null];
  script.operation(20, 0, "n0", "read", [0, null], {
    at: 25,
    type: "fail",
    error,
    reply: { type: "error", code: 20 },
  });
  const value = new Map([[killed, keyword("killed")]]);
  const kill: Operation = { index: 4, time: 10e6, type: "info", process: "nemesis", f: "kill", value };
  const run = runOfEvents([...script.events, { kind: "op", at: kill.time, op: kill }]);

  const story = judgeAndDiagnose(run, checkLinearizableByKey, OPTIONS).findings[0]?.story;
  const kills = isBlamed ? ["killed"] : [];
  expect(story?.steps.map(({ role }) => role)).toEqual(["request", "answer", ...kills, "request", "answer"]);
  expect(story?.phrases.because.some(({ id }) => id === "killed-in-between")).toBe(isBlamed);
});

test("a read of null is shown with the write before it", () => {
  const [violation] = findingsOf(
    historyOf("0 invoke write 3\n0 ok write 3\n0 invoke read nil\n0 ok read nil"),
  );
  expect(violation?.story.headline).toBe(
    "process 0 received null for the register, although it had held value 3.",
  );
  expect(violation?.story.steps.at(-1)?.phrase.id).toBe("step-replies");
});

test("a rejected cas is shown with the write of its from", () => {
  const history = historyOf("0 invoke write 3\n0 ok write 3\n0 invoke cas [3 4]\n0 fail cas [3 4]");
  const [violation] = findingsOf(withError(history, "precondition-failed"));
  expect(violation?.story.headline).toBe(
    "process 0's cas from value 3 failed with precondition-failed, which no valid order of the operations explains.",
  );
  expect(violation?.operations).toEqual([1, 3]);
});

test("a rejected cas that is wrong only in the light of a later read is shown with that read", () => {
  const history = historyOf(`
    0 invoke write 1
    1 invoke write 2
    0 ok     write 1
    1 ok     write 2
    0 invoke cas   [1 4]
    0 fail   cas   [1 4]
    1 invoke read  nil
    1 ok     read  1`);
  const [violation] = findingsOf(withError(history, "precondition-failed"));
  expect(violation?.operations).toEqual([5, 7]);
  expect(violation?.story.headline).toBe(
    "process 1's read returned 1, which no valid order of the operations explains.",
  );
});
