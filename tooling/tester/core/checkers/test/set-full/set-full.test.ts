import { type Datum, EdnList, type Operation, printEdn, runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { MalformedOperationError } from "../../src/run/malformed-operation.ts";
import { checkSetFull } from "../../src/set-full/set-full.ts";
import { historyOf } from "../script-lines.ts";
import { SET_EDITS, VALID_SET } from "./examples.ts";

/** A random add or read. A read may return any elements, whether or not they were added. */
interface Step {
  readonly kind: "add" | "read";
  readonly type: "ok" | "info" | "fail";
  readonly elementsRead: readonly number[];
  readonly begin: number;
  readonly length: number;
}

const randomStep: fc.Arbitrary<Step> = fc.record({
  kind: fc.constantFrom("add", "read", "read"),
  type: fc.constantFrom("ok", "ok", "ok", "info", "fail"),
  elementsRead: fc.subarray([0, 1, 2, 3, 4]),
  begin: fc.integer({ min: 0, max: 20 }),
  length: fc.integer({ min: 1, max: 8 }),
});

/** Gives each operation its own process. The n-th add adds the element n. Times are in milliseconds. */
function toHistory(operations: readonly Step[]): readonly Operation[] {
  let adds = 0;
  const events = operations.flatMap(({ kind, type, elementsRead, begin, length }, process) => {
    const sent = kind === "add" ? adds++ : null;
    return [
      { at: begin, type: "invoke" as const, process, f: kind, value: sent },
      {
        at: begin + length + 0.5,
        type,
        process,
        f: kind,
        value: kind === "add" || type !== "ok" ? sent : elementsRead,
      },
    ];
  });
  return events
    .sort((a, b) => a.at - b.at)
    .map(({ at, type, process, f, value }, index) => ({ index, time: at * 1e6, type, process, f, value }));
}

interface Read {
  readonly invoked: Operation;
  readonly completed: Operation;
  readonly values: readonly Datum[];
}

interface Expected {
  readonly outcome: "stable" | "lost" | "never-read";
  readonly stableLatency: number;
}

/** The oracle: a literal implementation of MAELSTROM.md 12 for one element. */
function outcomeByDefinition(history: readonly Operation[], element: number): Expected {
  const invocation = (completed: Operation): Operation | undefined =>
    history.find(({ process, type }) => type === "invoke" && process === completed.process);
  const added = history.find(({ type, f, value }) => type === "invoke" && f === "add" && value === element);
  const acknowledged = history.find(
    ({ type, f, value }) => type === "ok" && f === "add" && value === element,
  );
  const reads = history.flatMap((completed): Read[] => {
    const invoked = invocation(completed);
    const isRelevant =
      completed.type === "ok" && completed.f === "read" && completed.index > (added?.index ?? 0);
    const values = Array.isArray(completed.value) ? completed.value : [];
    return isRelevant && invoked !== undefined ? [{ invoked, completed, values }] : [];
  });
  const latest = (candidates: readonly Read[]): Operation | undefined =>
    candidates.map(({ invoked }) => invoked).sort((a, b) => b.index - a.index)[0];
  const present = latest(reads.filter(({ values }) => values.includes(element)));
  const absent = latest(reads.filter(({ values }) => !values.includes(element)));
  const known = [
    acknowledged,
    ...reads.filter(({ values }) => values.includes(element)).map(({ completed }) => completed),
  ]
    .filter((operation) => operation !== undefined)
    .sort((a, b) => a.index - b.index)[0];
  const latency = (operation: Operation | undefined): number =>
    operation === undefined ? 0 : Math.trunc(Math.max(0, operation.time + 1 - (known?.time ?? 0)) / 1e6);
  if (present !== undefined && (absent === undefined || present.index > absent.index)) {
    return { outcome: "stable", stableLatency: latency(absent) };
  }
  const isLost =
    known !== undefined &&
    absent !== undefined &&
    (present === undefined || absent.index > present.index) &&
    absent.index > known.index;
  return { outcome: isLost ? "lost" : "never-read", stableLatency: 0 };
}

test("every element is stable, stale, lost or never read as in Jepsen", async () => {
  await fc.assert(
    fc.property(fc.array(randomStep, { maxLength: 12 }).map(toHistory), (history) => {
      const { result, valid } = checkSetFull(runOfHistory(history), { maelstromCompat: true });
      const added = history.filter(({ type, f }) => type === "invoke" && f === "add").length;
      const expected = Array.from({ length: added }, (_, element) => outcomeByDefinition(history, element));
      const elementsWhere = (matches: (outcome: Expected) => boolean) =>
        new EdnList(expected.flatMap((outcome, element) => (matches(outcome) ? [element] : [])));
      const lost = elementsWhere(({ outcome }) => outcome === "lost");
      expect(result.lost).toStrictEqual(lost);
      expect(result["never-read"]).toStrictEqual(elementsWhere(({ outcome }) => outcome === "never-read"));
      expect(result.stale).toStrictEqual(elementsWhere(({ stableLatency }) => stableLatency > 0));

      const latencies = expected
        .filter(({ outcome }) => outcome === "stable")
        .map(({ stableLatency }) => stableLatency);
      const quantiles = result["stable-latencies"];
      const maxLatency = quantiles instanceof Map ? quantiles.get(1) : undefined;
      expect(result["stable-count"]).toBe(latencies.length);
      expect(maxLatency).toBe(latencies.length === 0 ? undefined : Math.max(...latencies));

      const validWithoutLoss = latencies.length > 0 ? true : "unknown";
      expect(valid).toBe(lost.items.length > 0 ? false : validWithoutLoss);
    }),
    { numRuns: 1500 },
  );
});

describe("a run of a set", () => {
  const checkEdited = (from: string, to: string) => {
    return checkSetFull(runOfHistory(historyOf(VALID_SET.replace(from, to))));
  };

  test("is valid if the last read contains every acknowledged element", () => {
    expect(checkEdited("", "")).toMatchObject({ valid: true });
  });

  test.each(SET_EDITS)("has the expected verdict with this edit: %s", (_, from, to, expected) => {
    expect(checkEdited(from, to)).toMatchObject({ valid: expected });
  });

  test("a read of null is an empty list, and a read of a number is malformed", () => {
    expect(checkEdited("0 ok     read [7]", "0 ok     read nil").valid).toBe(true);
    expect(() => checkEdited("[7 8]", "5")).toThrow(MalformedOperationError);
  });
});

test('elements are compared as in Clojure: 1 differs from "1", and [1 2] equals (1 2)', () => {
  const history = (read: string) =>
    historyOf(`
    0 invoke add "1"
    0 ok     add "1"
    0 invoke add [1 2]
    0 ok     add [1 2]
    0 invoke read nil
    0 ok     read ${read}`);
  expect(checkSetFull(runOfHistory(history('["1" (1 2)]'))).valid).toBe(true);
  expect(checkSetFull(runOfHistory(history("[1 (1 2)]"))).result["lost-count"]).toBe(1);
});

test("worst-stale lists the eight slowest elements, slowest first", () => {
  const adds = Array.from({ length: 12 }, (_, element) => `0 invoke add ${element}\n0 ok add ${element}`);
  const all = Array.from({ length: 12 }, (_, element) => element).join(" ");
  const history = historyOf(
    `${adds.join("\n")}\n0 invoke read nil\n0 ok read []\n0 invoke read nil\n0 ok read [${all}]`,
  );
  const worst = checkSetFull(runOfHistory(history)).result["worst-stale"];
  const elements = worst instanceof EdnList ? worst.items.map((item) => printEdn(item).slice(0, 12)) : [];
  expect(elements).toHaveLength(8);
  expect(elements[0]).toBe("{:element 0,");
});

test.each([
  ["began after its add had ended", "0 ok add 7\n1 invoke read nil", false],
  ["overlaps its add", "1 invoke read nil\n0 ok add 7", true],
])(
  "if stale reads are forbidden, a read that lacks an element and %s gets its verdict",
  (_, lines, valid) => {
    const history = historyOf(`0 invoke add 7\n${lines}\n1 ok read []\n1 invoke read nil\n1 ok read [7]`);
    expect(checkSetFull(runOfHistory(history), { forbidsStaleReads: true }).valid).toBe(valid);
  },
);
