import type { Operation, StoredRun, TraceHeader } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { maelstromWorkloads } from "../workloads/maelstrom.ts";
import { readSettings, resolveCheckConfig } from "./check-config.ts";
import { type CheckSettings, NO_OVERRIDES } from "./check-settings.ts";

const echo: Operation = { index: 0, time: 0, type: "invoke", process: 0, f: "echo", value: "a" };

const bare: StoredRun & { origin: "bare history" } = {
  origin: "bare history",
  directory: "/runs/1",
  history: [echo],
  timed: true,
  ignoredFields: [],
  results: null,
  trace: null,
  journal: null,
  arguments: null,
  command: null,
  nodeLogs: new Map(),
};

const header: TraceHeader = {
  kind: "run",
  version: 1,
  workload: "txn-rw-register",
  nodes: ["n0"],
  clock: "virtual",
  seed: 1,
  options: { availability: "total", "consistency-models": ["read-committed"], "maelstrom-compat": false },
};

describe("the workload", () => {
  test.each<[string, string, Partial<StoredRun>, Partial<CheckSettings>]>([
    ["the command line", "kafka", { arguments: ["-w", "g-set"] }, { workload: "kafka" }],
    ["our own trace", "txn-rw-register", { trace: { header, events: [] } }, {}],
    ["the arguments", "g-set", { arguments: ["--rate", "5", "--workload=g-set", "--", "-w", "kafka"] }, {}],
    ["Maelstrom's default among arguments", "lin-kv", { arguments: ["--rate", "5"] }, {}],
    ["the parent folder", "pn-counter", { directory: "/store/pn-counter/20260101T000000.000Z" }, {}],
    ["the history", "echo", {}, {}],
  ])("is taken from %s", (_, workload, run, overrides) => {
    expect(resolveCheckConfig({ ...bare, ...run }, { ...NO_OVERRIDES, ...overrides }).workload).toBe(
      workload,
    );
  });

  test("must be set with -w if it cannot be determined", () => {
    expect(() => resolveCheckConfig({ ...bare, history: [] }, NO_OVERRIDES)).toThrow(
      /^\/runs\/1: the workload is unknown: set it with -w to one of broadcast, /,
    );
  });
});

describe("the options", () => {
  const transactions = { directory: "/store/txn-rw-register/1" };

  test("of our own run come from its trace", () => {
    const run = { ...bare, origin: "glomers" as const, trace: { header, events: [] } };
    expect(resolveCheckConfig(run, NO_OVERRIDES)).toStrictEqual({
      workload: "txn-rw-register",
      definition: maelstromWorkloads["txn-rw-register"],
      consistencyModels: ["read-committed"],
      availability: "total",
      maelstromCompat: false,
      origin: "glomers",
      hasScriptedOperations: false,
      finalPhase: false,
      nodeCount: 1,
      concurrency: 1,
      recoverySeconds: 0,
      isStoredVerdictMaelstroms: false,
      assumed: [],
    });
  });

  test("of a Maelstrom run come from its arguments", () => {
    const argv = [
      "-w",
      "txn-rw-register",
      "--consistency-models",
      "read-uncommitted",
      "--availability",
      "0.9",
    ];
    expect(resolveCheckConfig({ ...bare, arguments: argv }, NO_OVERRIDES)).toMatchObject({
      consistencyModels: ["read-uncommitted"],
      availability: 0.9,
      maelstromCompat: false,
      isStoredVerdictMaelstroms: true,
      assumed: [],
    });
  });

  test("on the command line take precedence", () => {
    const run = { ...bare, trace: { header, events: [] } };
    const overrides = {
      ...NO_OVERRIDES,
      availability: 0.5,
      consistencyModels: ["serializable"],
      maelstromCompat: true,
    };
    expect(resolveCheckConfig(run, overrides)).toMatchObject({
      availability: 0.5,
      consistencyModels: ["serializable"],
      maelstromCompat: true,
    });
  });

  test("default to strict serializability, with a warning", () => {
    const { consistencyModels, assumed } = resolveCheckConfig({ ...bare, ...transactions }, NO_OVERRIDES);
    expect(consistencyModels).toStrictEqual(["strict-serializable"]);
    expect(assumed).toMatchObject([
      { headline: { id: "assumed-models" }, because: [{ id: "advice-set-models" }] },
    ]);
  });

  test("include total availability, with a warning, if the stored verdict failed on availability", () => {
    const results = { availability: { "valid?": false } };
    const { availability, assumed } = resolveCheckConfig({ ...bare, results }, NO_OVERRIDES);
    expect(availability).toBe("total");
    expect(assumed).toMatchObject([{ headline: { id: "assumed-availability" } }]);
  });
});

test("readSettings ignores invalid values, and takes a flag's last value", () => {
  expect(readSettings(["-w", "nosuch", "--availability", "2", "--consistency-models"])).toStrictEqual({
    workload: null,
    consistencyModels: null,
    availability: null,
    maelstromCompat: false,
    total: null,
  });
  expect(readSettings(["-w", "echo", "-w", "kafka"]).workload).toBe("kafka");
  expect(readSettings(["-w", "echo", "-wkafka"]).workload).toBe("kafka");
});
