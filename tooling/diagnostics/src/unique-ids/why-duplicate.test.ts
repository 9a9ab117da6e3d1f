import { runOfEvents } from "@gossip-glomers/checkers";
import { Script } from "@gossip-glomers/checkers/testing";
import { type Datum, keyword } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { checkUniqueIds } from "../../test/checkers-with-findings.ts";
import { verifyClaims } from "../../test/proofs/proofs.ts";
import { readRawTrace } from "../../test/proofs/raw-trace.ts";

type Given = readonly [at: number, node: string, id: Datum];

/** Why an id came twice: the milliseconds at which each is given, the node, the id. All that is claimed must be so. */
function reason(...given: readonly Given[]): string | undefined {
  const script = new Script();
  for (const [at, node, value] of given)
    script.operation(at - 1, Number(node.slice(1)), node, "generate", null, { at, type: "ok", value });
  return reasonIn(script);
}

function reasonIn({ events }: Script): string | undefined {
  const [finding] = checkUniqueIds(runOfEvents(events), { maelstromCompat: false }).findings;
  expect(
    verifyClaims(
      finding?.claims?.() ?? [],
      readRawTrace(events, () => []),
    ),
  ).toEqual([]);
  return finding?.story.because;
}

test("two nodes that count by themselves", () => {
  expect(reason([10, "n0", 1], [11, "n1", 1], [20, "n0", 2], [21, "n1", 2])).toBe(
    "Around that id, n0 and n1 both gave out 1, 2. 2 ids came from both n0 and n1, and none twice from one node. What keeps two nodes from making the same id?",
  );
});

test("blocks that share a number", () => {
  const blocks = [1, 2, 3, 4, 5, 6].map((id): Given => [10 * id, id < 4 ? "n0" : "n1", id < 4 ? id : id - 1]);
  expect(reason(...blocks)).toContain("Around that id, n0 gave out 2, 3, and n1 gave out 3, 4, 5.");
});

test("nodes that take turns, but fewer than there are", () => {
  const given = Array.from(
    { length: 15 },
    (_, i): Given => [10 * i + 10, `n${i % 5}`, (i % 5) + 3 * ((i / 5) | 0)],
  );
  expect(reason(...given)).toMatch(/ Does each step by the number of nodes\?$/);
});

test("a node that repeats itself", () => {
  expect(reason([10, "n0", "n0-5"], [20, "n0", "n0-6"], [30, "n0", "n0-6"])).toBe(
    "Around then, n0 gave out n0-5, n0-6, n0-6. Does a counter stand still, do two numbers give the same text, or does it use msg_id, which clients share?",
  );
});

test("the time is told with what the ids lack", () => {
  const second = (text: string, other: string) =>
    reason([10, "n0", `${text}5`], [300, other, `${text}5`], [1300, "n0", `${text}6`]);
  expect(second("a-179803347", "n0")).toBe("All 3 ids contain the time in seconds. Add a counter to the id.");
  expect(second("a-179803347", "n1")).toBe(
    "All 3 ids contain the time in seconds. Add the node's name to the id.",
  );
});

test("the time from another year on, or with letters", () => {
  const ids = (idAt: (ms: number) => string) => {
    const times = Array.from({ length: 12 }, (_, i) => 500 * i + i * (11 - i));
    return reason(...times.map((ms): Given => [ms + 10, "n0", idAt(ms)]), [5_512, "n0", idAt(5_500)]);
  };
  const because = "All 13 ids contain the time in milliseconds. Add a counter to the id.";
  expect(ids((ms) => `${220301385419 + ms}-n0`)).toBe(because);
  expect(ids((ms) => `n0-${(1798133773708 + ms).toString(36)}`)).toBe(because);
  expect(ids((ms) => `n0-${(220301385419 + ms) * 4096}`)).toBe(because);
  expect(ids((ms) => `n0-${Math.round(ms / 500)}`)).not.toContain("contain the time");
  // A counter that happens to grow by 1,000 a second.
  expect(ids((ms) => `n0-${500 * Math.round(ms / 500)}`)).not.toContain("contain the time");
});

test("the time with chance in it", () => {
  expect(reason([10, "n0", 1798033475900], [5010, "n0", 1798033475900], [5020, "n0", 1798033475901])).toBe(
    "All 3 ids contain the time, give or take 5.0 s. Add a counter to the id.",
  );
});

test("the time shifted beyond 32 bits, even if a busy node answers late", () => {
  const given = Array.from(
    { length: 150 },
    (_, i): Given => [40 * i + 10 + ((i * 17) % 30), "n0", (1_700_000_000_000 + 40 * i) << 22],
  );
  expect(reason(...given)).toMatch(/^Around then, n0 gave out -503316480, .* do bits overlap\?/);
});

test("numbers that are rounded, as JavaScript holds them or prints them", () => {
  for (const id of [10n ** 17n, 7541550779060982000n])
    expect(reason([10, "n0", id], [900, "n0", id], [950, "n0", 1])).toContain("such floats lie");
  const exact = 10n ** 17n + 1n;
  expect(reason([10, "n0", 10n ** 17n], [900, "n0", 10n ** 17n], [950, "n0", exact])).not.toContain("floats");
});

test("a date in an id changes once a second", () => {
  const given = Array.from(
    { length: 80 },
    (_, i): Given => [50 * i + 10, "n0", `n0-20261224-2046${25 + Math.floor(i / 20)}`],
  );
  expect(reason(...given)).toContain("Does it change only once a second?");
});

test("chance, when as many are equal as it gives", () => {
  // A generator of Lehmer's; a hundred draws of a thousand should bring five pairs.
  let state = 1;
  const given = Array.from({ length: 100 }, (_, step): Given => {
    state = (state * 48_271) % 2_147_483_647;
    return [10 * (step + 1), `n${step % 3}`, state % 1000];
  });
  expect(reason(...given)).toMatch(/^The numbers in all 100 ids lie between \d+ and \d+, in no order\./);
});

test("a restart, after which a node begins to count anew", () => {
  const script = new Script();
  const give = (at: number) =>
    script.operation(at, 0, "n0", "generate", null, { at: at + 1, type: "ok", value: "n0-1" });
  give(10);
  const op = { index: 90, time: 50e6, type: "info", process: "nemesis", f: "kill" } as const;
  script.events.push({ kind: "op", at: 50e6, op: { ...op, value: new Map([["n0", keyword("killed")]]) } });
  give(100);
  expect(reasonIn(script)).toContain("n0 was killed at 0.050 s, and lost what was in its memory.");
});

test("a few digits drawn by chance, before the name of the node", () => {
  let state = 7;
  const given = Array.from({ length: 100 }, (_, step): Given => {
    state = (state * 48271) % 2147483647;
    return [10 * (step + 1), "n2", `id-${state % 1000}-n2`];
  });
  expect(reason(...given)).toMatch(/^The numbers in all 100 ids lie between \d+ and \d+, in no order\./);
});

test("only of requests that were at once it is asked whether they may be", () => {
  expect(reason([10, "n0", "a"], [10, "n0", "a"])).toContain("Can two requests at once read the same");
});

test("ids that both one node and two nodes gave again", () => {
  const given: readonly Given[] = [
    [10, "n0", "a-y"],
    [20, "n1", "a-y"],
    [30, "n1", "a-x"],
    [40, "n1", "a-x"],
  ];
  expect(reason(...given)).toBe("Around that id, n0 gave out a-y, and n1 gave out a-y, a-x, a-x.");
});

test("long random ids that two nodes gave in the same order", () => {
  const ids = ["1c80317fa3b1799d", "bdd640fb06671ad1", "3eb13b9046685257", "23b8c1e9392456de"];
  const given = (all: readonly string[]) =>
    all.flatMap((id, i): readonly Given[] => ["n0", "n1"].map((node) => [10 * i + 10, node, id]));
  expect(reason(...given(ids))).toMatch(/ Do all nodes start from the same seed or number\?$/);
  expect(reason(...given(ids.toSorted()))).toMatch(/ What keeps two nodes from making the same id\?$/);
});
