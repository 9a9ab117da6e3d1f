import { join } from "node:path";
import { render } from "@gossip-glomers/diagnostics";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { type Datum, type DatumRecord, EdnList, isRecord, keyword } from "@gossip-glomers/trace";
import { readResults } from "@gossip-glomers/trace/store";
import { describe, expect, test } from "vitest";
import { compareResults, EXPECTED_DIFFERENCES } from "./compare-results.ts";

const samples: readonly { readonly workload: WorkloadName; readonly name: string }[] = [
  { workload: "echo", name: "echo/015" },
  { workload: "broadcast", name: "broadcast/013" },
  { workload: "lin-kv", name: "lin-kv/016" },
  { workload: "pn-counter", name: "pn-counter/001" },
  { workload: "txn-rw-register", name: "txn-rw-register/001" },
  { workload: "unique-ids", name: "unique-ids/004" },
];

function compare(workload: WorkloadName, ours: DatumRecord, stored: DatumRecord) {
  return compareResults(ours, stored, { workload, timed: true });
}

/** Yields a copy of the results for each compared number or verdict, with that one field changed. */
function* mutateEachField(results: DatumRecord): Generator<readonly [field: string, changed: DatumRecord]> {
  for (const [name, value] of Object.entries(results)) {
    if (value === undefined || name === "perf" || name === "timeline" || name === "configs") continue;
    // Knossos shows an arbitrary one of several orders, so these fields are not compared.
    if (name === "final-paths" || name === "last-op") continue;
    if (typeof value === "number") yield [name, { ...results, [name]: value + 1 }];
    else if (typeof value === "boolean") yield [name, { ...results, [name]: !value }];
    else if (isRecord(value)) {
      for (const [field, changed] of mutateEachField(value))
        yield [`${name}.${field}`, { ...results, [name]: changed }];
    }
  }
}

describe.each(samples)("results of $name", ({ workload, name }) => {
  const results = readResults(join(MAELSTROM_RUNS, name));

  test("agree with themselves", () => {
    expect(compare(workload, results, results)).toStrictEqual({ differences: [], expected: [] });
  });

  test("differ in each field that was changed", () => {
    const changed = [...mutateEachField(results)];
    expect(changed.length).toBeGreaterThan(10);
    for (const [field, other] of changed) {
      const { differences } = compare(workload, other, results);
      expect(differences.map((difference) => difference.field)).toContain(field);
    }
  });
});

describe("lists of anomalies", () => {
  const kinds = (...names: readonly string[]): DatumRecord => ({
    net: {},
    workload: {
      "valid?": false,
      "anomaly-types": new EdnList(names.map(keyword)),
      anomalies: Object.fromEntries(names.map((name): [string, Datum] => [name, [{}]])),
    },
    "valid?": false,
  });

  test("differ by each kind that only one side has", () => {
    expect(
      compare("txn-list-append", kinds("G1a", "internal"), kinds("G1b", "internal")).differences,
    ).toEqual([
      { field: "workload.anomaly-types", ours: null, stored: "G1b" },
      { field: "workload.anomaly-types", ours: "G1a", stored: null },
    ]);
  });

  test("are expected to differ by a search timeout", () => {
    const { differences, expected } = compare(
      "txn-list-append",
      kinds("G1c"),
      kinds("G1c", "cycle-search-timeout"),
    );
    expect(differences).toEqual([]);
    expect(expected).toMatchObject([{ stored: "cycle-search-timeout" }]);
  });
});

describe("stored results", () => {
  const valid: DatumRecord = { stats: { "valid?": true }, workload: { "valid?": true }, "valid?": true };
  const unknown = keyword("unknown");

  test("may be unknown if Maelstrom could not draw its graphs", () => {
    const stored = { perf: { "valid?": unknown }, ...valid, "valid?": unknown };
    expect(compare("echo", valid, stored)).toMatchObject({
      differences: [],
      expected: [{ field: "valid?", reason: EXPECTED_DIFFERENCES.plotsFailed }],
    });
  });

  test("may be unknown if Maelstrom's checker gave up", () => {
    const workload = { "valid?": unknown, error: "java.lang.OutOfMemoryError: Java heap space" };
    const { differences, expected } = compare("kafka", valid, { ...valid, workload, "valid?": unknown });
    expect(differences).toEqual([]);
    expect(expected.map(({ field, reason }) => [field, reason])).toEqual([
      ["workload.valid?", EXPECTED_DIFFERENCES.checkerGaveUp],
      ["valid?", EXPECTED_DIFFERENCES.checkerGaveUp],
    ]);
  });

  test("may be invalid if only a checker failed that we lack, which is then named", () => {
    const stored = { ...valid, "crash-log": { "valid?": false }, clock: { "valid?": true }, "valid?": false };
    const { differences, expected } = compare("lin-kv", valid, stored);
    expect(differences).toEqual([]);
    expect(expected.map(({ reason }) => render([reason]))).toEqual([
      "The stored verdict differs only because the run did not pass :crash-log, which glomers does not check.",
    ]);
  });

  test("of another Jepsen test are compared only in the figures that both sides have", () => {
    const ours = { ...valid, workload: { "valid?": true, failures: [], count: 1 } };
    const stored = { ...valid, workload: { "valid?": true, linear: {}, count: 2 } };
    const listFields = (results: DatumRecord) =>
      compare("lin-kv", ours, results).differences.map(({ field }) => field);
    expect(listFields(stored)).toEqual(["workload.count"]);
    expect(listFields({ ...stored, net: {} })).toContain("workload.failures");
  });

  test.each<[what: string, stored: DatumRecord]>([
    ["may be the checker of the history", { stats: { "valid?": true } }],
    ["is in a run of ours or Maelstrom's", { ...valid, net: { "valid?": true } }],
    ["is not the only one", { ...valid, stats: { "valid?": false } }],
  ])("disagree, naming the failed checker, if that %s", (_, stored) => {
    const { differences } = compare("echo", valid, {
      ...stored,
      linear: { "valid?": false },
      "valid?": false,
    });
    expect(differences.map(({ field }) => field).slice(-2)).toEqual(["valid?", "linear.valid?"]);
  });

  test("disagree if they are unknown for no known reason", () => {
    expect(compare("echo", valid, { "valid?": unknown, error: "why" }).differences).toMatchObject([
      { field: "valid?", ours: true, stored: unknown },
    ]);
  });

  test("agree whatever the order of a map's keys", () => {
    const errors = (reply: DatumRecord): DatumRecord => ({
      workload: { "valid?": false, errors: new EdnList([["Expected", "1", "But received", reply]]) },
      "valid?": false,
    });
    const ours = errors({ echo: "2", type: "echo_ok" });
    expect(compare("echo", ours, errors({ type: "echo_ok", echo: "2" })).differences).toEqual([]);
    expect(compare("echo", ours, errors({ type: "echo_ok", echo: "3" })).differences).toHaveLength(1);
  });

  test("disagree if they have the opposite verdict", () => {
    expect(compare("echo", valid, { ...valid, "valid?": false }).differences).toHaveLength(1);
  });
});
