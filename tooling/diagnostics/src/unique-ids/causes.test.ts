import { Script } from "@gossip-glomers/checkers/testing";
import { type Datum, keyword, runOfEvents } from "@gossip-glomers/history";
import { describe, expect, test } from "vitest";
import { checkUniqueIds } from "../../test/checkers-with-findings.ts";
import { verifyClaims } from "../../test/proofs/proofs.ts";
import { readRawTrace } from "../../test/proofs/raw-trace.ts";

interface Reply {
  readonly atMs: number;
  readonly node: string;
  readonly id: Datum;
}

function addReplies(script: Script, replies: readonly Reply[]): Script {
  for (const { atMs, node, id } of replies) {
    // Each node has one client, and takes 1 ms to reply.
    const process = Number(node.slice(1));
    script.operation(atMs - 1, process, node, "generate", null, { at: atMs, type: "ok", value: id });
  }
  return script;
}

/** Returns the cause of the first duplicate, and verifies its claims. */
function explainScript({ events }: Script): string | undefined {
  const [finding] = checkUniqueIds(runOfEvents(events), { maelstromCompat: false }).findings;
  const raw = readRawTrace(events, () => []);
  expect(verifyClaims(finding?.claims?.() ?? [], raw)).toEqual([]);
  return finding?.story.because;
}

function explain(...replies: readonly Reply[]): string | undefined {
  return explainScript(addReplies(new Script(), replies));
}

/** n0 and n1 each issue the same ids, in the same order. */
function issueOnBothNodes(ids: readonly Datum[]): Reply[] {
  return ids.flatMap((id, index): Reply[] => [
    { atMs: 10 * index + 10, node: "n0", id },
    { atMs: 10 * index + 15, node: "n1", id },
  ]);
}

describe("an id from two nodes", () => {
  test("is shown with the ids around it", () => {
    expect(explain(...issueOnBothNodes([1, 2]))).toBe(
      "Around that id, n0 and n1 both gave out 1, 2. No node repeated an id of its own. What keeps two nodes from making the same id?",
    );
  });

  test("gets no advice about nodes if a node also repeats itself", () => {
    expect(
      explain(
        { atMs: 10, node: "n0", id: "y" },
        { atMs: 20, node: "n1", id: "y" },
        { atMs: 30, node: "n1", id: "x" },
        { atMs: 40, node: "n1", id: "x" },
      ),
    ).toBe("Around that id, n0 gave out y, and n1 gave out y, x.");
  });
});

describe("an id that one node repeats", () => {
  test("is shown with the ids around it, and gets no advice without evidence", () => {
    expect(
      explain(
        { atMs: 10, node: "n0", id: "a-5" },
        { atMs: 20, node: "n0", id: "a-6" },
        { atMs: 30, node: "n0", id: "a-6" },
      ),
    ).toBe("Around then, n0 gave out a-5, a-6, a-6.");
  });

  test("points to a race if the two requests overlapped", () => {
    expect(
      explain(
        { atMs: 5, node: "n0", id: "a" },
        { atMs: 10, node: "n0", id: "b" },
        { atMs: 10, node: "n0", id: "b" },
      ),
    ).toContain("two concurrent requests");
  });

  test("points to a missing counter if the node's id never changes", () => {
    expect(
      explain(
        { atMs: 10, node: "n0", id: "n0" },
        { atMs: 20, node: "n1", id: "n1" },
        { atMs: 30, node: "n0", id: "n0" },
      ),
    ).toContain("Is a counter part");
  });

  test("points to a restart between the two replies", () => {
    const script = addReplies(new Script(), [{ atMs: 10, node: "n0", id: "n0-1" }]);
    const kill = { index: 90, time: 50e6, type: "info", process: "nemesis", f: "kill" } as const;
    script.events.push({
      kind: "op",
      at: 50e6,
      op: { ...kill, value: new Map([["n0", keyword("killed")]]) },
    });
    addReplies(script, [{ atMs: 100, node: "n0", id: "n0-1" }]);
    expect(explainScript(script)).toContain("n0 was killed at 0.050 s, and lost what was in its memory.");
  });

  test("does not point to a restart if the node repeated an id before it, too", () => {
    const issue = (atMs: number, id: string): Reply => ({ atMs, node: "n0", id });
    const script = addReplies(new Script(), [issue(10, "a"), issue(20, "b"), issue(30, "b")]);
    const kill = { index: 90, time: 50e6, type: "info", process: "nemesis", f: "kill" } as const;
    const value = new Map([["n0", keyword("killed")]]);
    script.events.push({ kind: "op", at: 50e6, op: { ...kill, value } });
    addReplies(script, [issue(100, "a")]);
    const [finding] = checkUniqueIds(runOfEvents(script.events), { maelstromCompat: false }).findings;
    expect(finding?.story.others.map(({ because }) => because)).toEqual([
      "Around then, n0 gave out a, b, b, a.",
    ]);
  });
});

describe("the scheme of all ids", () => {
  test("is a constant", () => {
    expect(
      explain(
        { atMs: 10, node: "n0", id: 7 },
        { atMs: 20, node: "n1", id: 7 },
        { atMs: 30, node: "n0", id: 7 },
      ),
    ).toBe("All 3 ids of this run are the same.");
  });

  test("is a rounded number only if every id is a float", () => {
    for (const id of [10n ** 17n, 7541550779060982000n]) {
      expect(
        explain(
          { atMs: 10, node: "n0", id },
          { atMs: 900, node: "n0", id },
          { atMs: 950, node: "n0", id: 1 },
        ),
      ).toContain("Send the id as a string.");
    }
    const float = 10n ** 17n;
    expect(
      explain(
        { atMs: 10, node: "n0", id: float },
        { atMs: 900, node: "n0", id: float },
        { atMs: 950, node: "n0", id: float + 1n },
      ),
    ).not.toContain("float");
  });

  test("needs the node's name too if two nodes share a rounded id", () => {
    const other: Reply = { atMs: 50, node: "n0", id: 2n ** 57n + 4096n };
    expect(explain(...issueOnBothNodes([2n ** 57n]), other)).toBe(
      "Ids exceed 2^53, and all 3 look rounded to 64-bit floats, up to 32 apart. " +
        "Many JSON libraries round such integers. Send the id as a string, with the node's name in it.",
    );
  });
});
