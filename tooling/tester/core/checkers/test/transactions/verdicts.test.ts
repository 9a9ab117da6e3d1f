/** Tests our verdict, which follows each model's definition, and the cases where Maelstrom disagrees. */
import { keyword, type Operation, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkListAppend, checkRwRegister, type TransactionVerdict } from "../../src/transactions/check.ts";
import { consistencyModelNames } from "../../src/transactions/elle/model/consistency-models.ts";
import { CLIENT_ORDERS, ISOLATION_LEVELS } from "../../src/transactions/isolation/guarantee.ts";
import { boundsOf, modelName, unknownModels } from "../../src/transactions/models.ts";
import { anomalyName } from "../../src/transactions/violation-result.ts";
import { simulateStore } from "../isolation/simulated-stores.ts";
import { generateSmallHistory, toOperations } from "../isolation/small-histories.ts";
import { withRelatedPair } from "./examples.ts";
import { concurrent, fail, ok, serial } from "./script.ts";
import { VIOLATIONS_THAT_ELLE_MISSES } from "./violation-examples.ts";

const HISTORY_COUNT = Number(process.env.GLOMERS_ORACLE_HISTORIES ?? 200);

function checkRegisters(history: readonly Operation[], model: string): TransactionVerdict {
  return checkRwRegister(runOfHistory(history), { consistencyModels: [model] });
}

function undecidedIn({ analysis }: TransactionVerdict) {
  return analysis.kind === "transactions" ? analysis.undecided : [];
}

describe.each(VIOLATIONS_THAT_ELLE_MISSES)("$title", ({ write, model, anomaly, history }) => {
  const check = write === "append" ? checkListAppend : checkRwRegister;
  const run = runOfHistory(withRelatedPair(history, write));

  test(`violates ${model} as ${anomaly}`, () => {
    const { valid, result, analysis } = check(run, { consistencyModels: [model] });
    expect(valid).toBe(false);
    expect(
      analysis.kind === "transactions" && analysis.violated && anomalyName(analysis.violated.violation),
    ).toBe(anomaly);
    expect(result).toMatchObject({
      "anomaly-types": { items: [keyword(anomaly)] },
      anomalies: { [anomaly]: [{}] },
    });
  });

  test("is not invalid for Maelstrom, and each verdict carries the other", () => {
    const maelstrom = check(run, { consistencyModels: [model], maelstromCompat: true });
    expect(maelstrom.valid).not.toBe(false);
    expect(maelstrom.other?.valid).toBe(false);
    expect(check(run, { consistencyModels: [model] }).other?.valid).toBe(maelstrom.valid);
  });
});

describe("a harmless history is valid although Maelstrom does not pass it", () => {
  test.each([
    [
      "no transaction depends on another",
      checkRwRegister,
      concurrent(ok("[[:r 1 nil]]"), ok("[[:w 2 1]]")),
      false,
    ],
    ["nothing commits", checkListAppend, serial(fail("[[:r 1 nil]]")), "unknown"],
    [
      "a value is written twice",
      checkRwRegister,
      serial(ok("[[:w 1 1]]"), ok("[[:w 1 1]]"), ok("[[:r 1 1]]")),
      "unknown",
    ],
    [
      "an element is appended twice",
      checkListAppend,
      serial(ok("[[:append 1 1]]"), ok("[[:append 1 1]]"), ok("[[:r 1 [1 1]]]")),
      "unknown",
    ],
    [
      "clients use keys of two types",
      checkRwRegister,
      serial(ok("[[:w 1 1] [:w :x 1]]"), ok("[[:r 1 1]]")),
      "unknown",
    ],
    [
      "one transaction reads [] and then nil",
      checkListAppend,
      withRelatedPair(serial(ok("[[:r 1 []] [:r 1 nil]]")), "append"),
      false,
    ],
  ])("if %s", (_, check, history, maelstromValid) => {
    expect(check(runOfHistory(history))).toMatchObject({ valid: true, other: { valid: maelstromValid } });
  });
});

describe("under read uncommitted, a read that misses its transaction's own write", () => {
  const reader = ok("[[:w 1 3] [:r 1 4]]");

  test("is a dirty read if another client's write may have come in between", () => {
    const history = concurrent(reader, ok("[[:w 1 4]]"));
    expect(checkRegisters(history, "read-uncommitted").valid).toBe(true);
    expect(checkRegisters(history, "read-committed").valid).toBe(false);
  });

  test.each([
    ["null", serial(ok("[[:w 1 3] [:r 1 nil]]"))],
    [
      "an older write of the same client",
      serial(ok("[[:w 1 4]]", { process: 0 }), { ...reader, process: 0 }),
    ],
    ["what it had read before", concurrent(ok("[[:w 1 4]]"), ok("[[:r 1 4] [:w 1 3] [:r 1 4]]"))],
    ["a write that is yet to begin", serial(reader, ok("[[:w 1 4]]"))],
  ])("is invalid if it returns %s", (_, history) => {
    expect(checkRegisters(history, "read-uncommitted").valid).toBe(false);
  });
});

describe("a reply that misreports its transaction", () => {
  const history = serial(ok("[]", { asked: "[[:w 1 1]]" }), ok("[[:r 1 1]]"));

  test("is invalid if it leaves out a step, and for that reason alone", () => {
    expect(checkRegisters(history, "strict-serializable")).toMatchObject({
      valid: false,
      analysis: { isInvalidByAlteredReply: true, violated: null },
    });
  });

  test("in a bare history, does not make the writes that it leaves out values that nobody wrote", () => {
    expect(checkRwRegister(runOfHistory(history), { origin: "bare history" }).valid).toBe(true);
  });

  test("is invalid if it answers the read of another key", () => {
    const misread = serial(ok("[[:w 2 1]]"), ok("[[:r 2 1]]", { asked: "[[:r 1 nil]]" }));
    expect(checkRegisters(misread, "read-committed").valid).toBe(false);
  });

  test("does not pass if Maelstrom cannot judge it", () => {
    const history = serial(ok("[[:w 1 1]]"), ok('[[:r "1" 1]]', { asked: "[[:r 1 nil]]" }));
    expect(checkRegisters(history, "serializable")).toMatchObject({
      valid: "unknown",
      analysis: { reason: { kind: "mixed-keys" } },
    });
  });
});

describe("the names of models", () => {
  test("include every name that Elle knows", () => {
    expect(unknownModels(consistencyModelNames)).toStrictEqual([]);
  });

  test("include one for each guarantee", () => {
    for (const level of ISOLATION_LEVELS) {
      for (const order of CLIENT_ORDERS) {
        const guarantee = { level, order };
        expect(boundsOf(modelName(guarantee))).toStrictEqual({ necessary: guarantee, sufficient: guarantee });
      }
    }
  });

  test.each(consistencyModelNames)("%s rejects a value that nobody wrote", (model) => {
    expect(checkRegisters(serial(ok("[[:w 1 1]]"), ok("[[:r 1 7]]")), model).valid).toBe(false);
  });
});

describe("a model without a complete check", () => {
  const longFork = concurrent(
    ok("[[:w 1 1]]"),
    ok("[[:w 2 1]]"),
    ok("[[:r 1 1] [:r 2 nil]]"),
    ok("[[:r 1 nil] [:r 2 1]]"),
  );

  test("is valid if a stronger model holds", () => {
    expect(checkRegisters(serial(ok("[[:w 1 1]]"), ok("[[:r 1 1]]")), "read-your-writes").valid).toBe(true);
  });

  test("is invalid if a weaker model is violated", () => {
    const fractured = concurrent(ok("[[:w 1 1] [:w 2 1]]"), ok("[[:r 1 1] [:r 2 nil]]"));
    expect(checkRegisters(fractured, "parallel-snapshot-isolation").valid).toBe(false);
  });

  test("is invalid if Elle finds an anomaly that it prohibits", () => {
    const lostUpdate = concurrent(ok("[[:r 1 nil] [:w 1 1]]"), ok("[[:r 1 nil] [:w 1 2]]"));
    expect(checkRegisters(lostUpdate, "cursor-stability").valid).toBe(false);
  });

  test("is otherwise unknown, and names the models between which the history lies", () => {
    const verdict = checkRegisters(longFork, "parallel-snapshot-isolation");
    expect(verdict.valid).toBe("unknown");
    expect(undecidedIn(verdict)).toStrictEqual([
      {
        model: "parallel-snapshot-isolation",
        cause: { reason: "no-complete-check", strongerModel: "snapshot-isolation" },
        weakerModel: "causal-cerone",
      },
    ]);
  });
});

test("a violation that involves a repeated value is unknown, never valid", () => {
  const history = serial(ok("[[:w 1 1]]"), ok("[[:w 1 1]]"), ok("[[:w 1 2]]"), ok("[[:r 1 1]]"));
  const verdict = checkRegisters(history, "strict-serializable");
  expect(verdict.valid).toBe("unknown");
  expect(undecidedIn(verdict)).toMatchObject([{ cause: { reason: "repeated-values" } }]);
});

describe("a transaction that aborts and is retried with the same value", () => {
  const retried = [fail("[[:w 1 1]]"), ok("[[:w 1 1]]")];

  test("does not hide a stale read of that value", () => {
    const history = serial(...retried, ok("[[:w 1 2]]"), ok("[[:r 1 1]]"));
    expect(checkRegisters(history, "strict-serializable").result).toHaveProperty("anomalies.stale-read");
  });

  test("is no aborted read, even under a model that only Elle could refute", () => {
    const fractured = [ok("[[:w 2 1] [:w 3 1]]"), ok("[[:r 2 nil] [:r 3 1]]")];
    const history = serial(...retried, ok("[[:r 1 1]]"), ...fractured);
    expect(checkRegisters(history, "monotonic-atomic-view")).toMatchObject({
      valid: "unknown",
      other: { valid: false },
    });
  });
});

describe("a search", () => {
  const run = runOfHistory(
    simulateStore({ store: "strict", dataType: "register", transactionCount: 4_000, processCount: 100 }),
  );

  test("that exceeds its budget is unknown, and falls back to causal consistency", () => {
    const verdict = checkRwRegister(run, { maxSteps: 80_000 });
    expect(verdict.valid).toBe("unknown");
    expect(undecidedIn(verdict)).toMatchObject([
      { cause: { reason: "budget-exhausted" }, weakerModel: "strong-causal" },
    ]);
  });

  test("reports its progress, and stops when it is aborted", () => {
    const reported: number[] = [];
    const monitor = {
      onProgress: ({ steps }: { steps: number }) => reported.push(steps),
      aborted: () => true,
    };
    const verdict = checkRwRegister(run, { monitor });
    expect(undecidedIn(verdict)).toMatchObject([{ cause: { reason: "aborted", steps: reported[0] } }]);
    expect(reported).toHaveLength(1);
  });
});

test.each(["read-atomic", "strong-session-read-atomic", "causal-cerone", "causal"])(
  "a reader that sees none of 1,000 writes satisfies %s, in steps proportional to the history",
  (model) => {
    const transactions = Array.from({ length: 2_000 }, (_, i) =>
      i % 2 === 0 ? ok(`[[:w 0 ${i}]]`, { process: 0 }) : ok("[[:r 0 nil]]", { process: 1 }),
    );
    const run = runOfHistory(serial(...transactions));
    expect(checkRwRegister(run, { consistencyModels: [model], maxSteps: 20_000 }).valid).toBe(true);
  },
);

test("the result does not repeat a long read for each of its aborted elements", () => {
  const elements = Array.from({ length: 4_000 }, (_, i) => i);
  const aborted = elements.map((element) => fail(`[[:append 0 ${element}]]`));
  const run = runOfHistory(serial(...aborted, ok(`[[:r 0 [${elements.join(" ")}]]]`)));
  const { result, analysis } = checkListAppend(run, { consistencyModels: ["read-committed"] });
  expect(analysis.kind === "transactions" && analysis.reported.get("G1a")?.length).toBe(4_000);
  expect(result).toHaveProperty("anomalies.G1a.length", 250);
});

describe("long histories of simulated stores", () => {
  const transactionCount = 3_000;
  const maxSteps = 100 * transactionCount;

  test.each([
    { store: "strict", dataType: "list", holds: "strict-serializable" },
    { store: "strict", dataType: "register", holds: "strict-serializable" },
    {
      store: "stale-reads",
      dataType: "register",
      holds: "serializable",
      fails: "strong-session-serializable",
    },
    { store: "snapshot", dataType: "list", holds: "strong-snapshot-isolation", fails: "serializable" },
    { store: "snapshot", dataType: "register", holds: "strong-snapshot-isolation", fails: "serializable" },
    { store: "replicas", dataType: "register", holds: "causal", fails: "snapshot-isolation" },
  ] as const)(
    "of $dataType ($store) satisfy $holds and no more, in few steps",
    ({ holds, fails, ...simulation }) => {
      const check = simulation.dataType === "list" ? checkListAppend : checkRwRegister;
      const run = runOfHistory(simulateStore({ ...simulation, transactionCount, infoRate: 0.02 }));
      expect(check(run, { consistencyModels: [holds], maxSteps }).valid).toBe(true);
      if (fails !== undefined) expect(check(run, { consistencyModels: [fails], maxSteps }).valid).toBe(false);
    },
  );
});

test(
  "the default verdict knows Maelstrom's, even where it skips Elle's analysis",
  () => {
    const wrongSeeds: number[] = [];
    let skippedCount = 0;
    for (let seed = 0; seed < 10 * HISTORY_COUNT; seed++) {
      const dataType = seed % 2 === 0 ? "list" : "register";
      const check = dataType === "list" ? checkListAppend : checkRwRegister;
      const shape = seed % 5 === 0 ? { distinctValues: 6 } : {};
      const run = runOfHistory(toOperations(generateSmallHistory(seed, { dataType, ...shape })));
      const model = consistencyModelNames[Math.floor(seed / 2) % consistencyModelNames.length] ?? "";
      const verdict = check(run, { consistencyModels: [model] });
      if (verdict.other !== undefined) continue;
      skippedCount++;
      const maelstrom = check(run, { consistencyModels: [model], maelstromCompat: true });
      if (maelstrom.valid !== verdict.valid) wrongSeeds.push(seed);
    }
    expect(wrongSeeds).toStrictEqual([]);
    expect(skippedCount).toBeGreaterThan(HISTORY_COUNT);
  },
  180_000 + 20 * HISTORY_COUNT,
);
