import { Script, sequentialHistory } from "@gossip-glomers/checkers/testing";
import { type Datum, runOfEvents, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkUniqueIds } from "../../test/checkers-with-findings.ts";
import { formatStory } from "../../test/format-story.ts";

const STRICT = { maelstromCompat: false };

/** A history, without a trace, of operations that returned these ids. */
function runWithIds(ids: readonly Datum[]) {
  return runOfHistory(sequentialHistory(ids.map((id) => ["generate", null, "ok", id])));
}

describe("checkUniqueIds", () => {
  test("accepts ids that differ", () => {
    expect(checkUniqueIds(runWithIds(["n0-2", "n0-10", "n1-1"]), STRICT)).toMatchObject({
      findings: [],
    });
  });

  test("names the nodes, clients and messages of a duplicate", () => {
    const script = new Script();
    const issue = (at: number, process: number, node: string, id: string) =>
      script.operation(at, process, node, "generate", null, {
        at: at + 4,
        type: "ok",
        value: id,
        reply: { type: "generate_ok", id, in_reply_to: 1 },
      });
    issue(10, 0, "n0", "a");
    issue(20, 1, "n1", "b");
    issue(30, 1, "n1", "a");
    issue(40, 2, "n2", "c");
    const { valid, findings } = checkUniqueIds(runOfEvents(script.events), STRICT);
    expect(valid).toBe(false);
    expect(findings).toMatchObject([
      {
        kind: "duplicate-id",
        severity: "error",
        at: 34_000_000,
        operations: [1, 5],
        messages: [0, 1, 4, 5],
        details: [],
      },
    ]);
    expect(findings.map(formatStory)).toEqual([
      `Duplicate ID: n0 and n1 both returned ID "a".
0.010 request: c0 asks n0 to generate an ID
0.013 answer: n0 returns "a"
0.030 request: c1 asks n1 to generate an ID
0.033 answer: n1 returns "a" ✗ ←`,
    ]);
  });

  test.each([
    ["n1 n1 n1 n0", "n0 and n1 both", "n1 n1 n0", "2 nodes returned it 4 times"],
    ["n1 n1 n1 n0 n2", "n0, n1 and n2 each", "n1 n0 n2", "3 nodes returned it 5 times"],
    ["n4 n4 n3 n2 n1 n0", "n2, n3 and n4 each", "n4 n3 n2", "5 nodes returned it 6 times"],
  ])("shows a reply of every node that the headline names: %s", (issuers, named, shown, totals) => {
    const script = new Script();
    for (const [step, node] of issuers.split(" ").entries())
      script.operation(step * 10, step, node, "generate", null, { at: step * 10 + 4, type: "ok", value: 1 });
    const [finding] = checkUniqueIds(runOfEvents(script.events), STRICT).findings;
    expect(finding?.story.headline).toBe(`Duplicate ID: ${named} returned ID 1.`);
    expect(finding?.story.because).toBe(`In total, ${totals}.`);
    const replies = finding?.story.steps.filter(({ role }) => role === "answer");
    expect(replies?.map(({ node }) => node)).toEqual(shown.split(" "));
  });

  test("names the node if one node alone repeats itself", () => {
    const script = new Script();
    for (let at = 0; at < 50; at += 10) {
      script.operation(at, 0, "n0", "generate", null, { at: at + 4, type: "ok", value: 7 });
    }
    const [finding] = checkUniqueIds(runOfEvents(script.events), STRICT).findings;
    expect(finding?.node).toBe("n0");
    expect(finding?.story.headline).toBe("Duplicate ID: n0 returned the same ID (7) 5 times.");
  });

  test.each([
    [7541554930457248000n, true],
    ["7541554930457247744", true],
    [7541554930457248001n, false],
    [2 ** 52, false],
  ])("speaks of rounding only if the ids are floats above 2^53: %s", (id, isSaid) => {
    const script = new Script();
    for (const at of [0, 10])
      script.operation(at, 0, "n0", "generate", null, { at: at + 4, type: "ok", value: id });
    const [finding] = checkUniqueIds(runOfEvents(script.events), STRICT).findings;
    expect(finding?.story.because.includes("2^53")).toBe(isSaid);
  });

  test("does not blame rounding for an id that two nodes gave out", () => {
    const script = new Script();
    for (const [at, node] of ["n0", "n1"].entries())
      script.operation(at * 10, at, node, "generate", null, {
        at: at * 10 + 4,
        type: "ok",
        value: 2n ** 60n,
      });
    const [finding] = checkUniqueIds(runOfEvents(script.events), STRICT).findings;
    expect(finding?.story.because).toBe("");
  });

  describe("of ids that Maelstrom cannot compare", () => {
    const mixed = runWithIds([1, "a", 2]);

    test("does not say that two maps are of different types", () => {
      const { findings } = checkUniqueIds(runWithIds([{ count: 1 }, { count: 2 }]), STRICT);
      expect(findings[0]?.story.headline).toBe("These IDs cannot be sorted: {:count 1} and {:count 2}.");
    });

    test("gives only a warning", () => {
      const { findings } = checkUniqueIds(mixed, STRICT);
      expect(findings).toMatchObject([{ kind: "incomparable-ids", severity: "warning", operations: [1, 3] }]);
      expect(findings[0]?.story.headline).toBe('These IDs cannot be sorted: 1 and "a".');
    });
  });
});
