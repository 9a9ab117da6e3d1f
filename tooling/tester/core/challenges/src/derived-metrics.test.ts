import { TraceBuilder } from "@gossip-glomers/engine/testing";
import { keyword } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import {
  countCausalAnomalyTypes,
  countFailedSendsInPartitions,
  countUnstoredAdds,
  measureMaxSideLatency,
} from "./derived-metrics.ts";

describe("failed sends while cut", () => {
  const nodes = ["n0", "n1"];
  const apart = { n0: ["n1"], n1: ["n0"] };

  const trace = () => new TraceBuilder().partition(1, apart).op("n0", "send", [2, 2.1], []);

  test("is 0 if both sides acknowledge their sends", () => {
    expect(countFailedSendsInPartitions(trace().op("n1", "send", [3, 3.1], []).heal(9).run(), nodes)).toBe(0);
  });

  test.each([
    ["is refused", "fail", 3.1],
    ["is never answered", "info", 8],
    ["is answered after the heal only", "ok", 9.5],
  ] as const)("counts a send that %s", (_, type, answered) => {
    expect(
      countFailedSendsInPartitions(trace().op("n1", "send", [3, answered], [], type).heal(9).run(), nodes),
    ).toBe(1);
  });

  test("does not count a send that was invoked just before the heal", () => {
    const run = trace().op("n1", "send", [3, 3.1], []).op("n1", "send", [8.5, 9.5], []).heal(9).run();
    expect(countFailedSendsInPartitions(run, nodes)).toBe(0);
  });

  test("is null if a node received no send, or there was no partition", () => {
    expect(countFailedSendsInPartitions(trace().heal(9).run(), nodes)).toBeNull();
    expect(
      countFailedSendsInPartitions(new TraceBuilder().op("n0", "send", [2, 2.1], []).run(), nodes),
    ).toBeNull();
  });
});

describe("max side latency", () => {
  const nodes = ["n0", "n1", "n2"];
  const n2IsCutOff = { n2: ["n0", "n1"], n0: ["n2"], n1: ["n2"] };

  test("a value's latency ends with the last read of its side that misses it", () => {
    const run = new TraceBuilder()
      .partition(1, n2IsCutOff)
      .op("n0", "broadcast", [4, 4], 7)
      .op("n1", "read", [4.2, 4.2], [])
      .op("n1", "read", [4.3, 4.3], [])
      .op("n1", "read", [4.4, 4.4], [7])
      // The other side cannot learn the value before the heal.
      .op("n2", "read", [8, 8], [])
      .heal(10)
      .run();
    expect(measureMaxSideLatency(run, nodes)).toBeCloseTo(300);
  });

  test("does not count the first 2 s of a partition", () => {
    const run = new TraceBuilder()
      .partition(1, n2IsCutOff)
      .op("n0", "broadcast", [1.5, 1.5], 7)
      .op("n1", "read", [2.9, 2.9], [])
      .op("n0", "broadcast", [4, 4], 8)
      .op("n1", "read", [4.1, 4.1], [])
      .op("n1", "read", [4.2, 4.2], [7, 8])
      .heal(10)
      .run();
    expect(measureMaxSideLatency(run, nodes)).toBeCloseTo(1100);
  });

  test("ignores reads after the heal, and partitions within the grace period", () => {
    const trace = () => new TraceBuilder().partition(1, n2IsCutOff).op("n0", "broadcast", [2, 2], 7);
    const late = trace().op("n1", "read", [6, 6], []).heal(5).run();
    expect(measureMaxSideLatency(late, nodes)).toBe(0);
    const short = trace().op("n1", "read", [2.5, 2.5], []).heal(3).run();
    expect(measureMaxSideLatency(short, nodes)).toBeNull();
  });
});

describe("anomalies vs. causal", () => {
  const write = (key: number, value: number) => [keyword("w"), key, value];
  const read = (key: number, value: number | null) => [keyword("r"), key, value];

  test("a history that reads what was written has no anomalies", () => {
    const run = new TraceBuilder()
      .op("n0", "txn", [1, 1.1], [write(1, 1)])
      .op("n1", "txn", [2, 2.1], [read(1, 1)])
      .run();
    expect(countCausalAnomalyTypes(run)).toBe(0);
  });

  test("a transaction that does not see its own write has one", () => {
    const run = new TraceBuilder().op("n0", "txn", [1, 1.1], [write(1, 1), read(1, null)]).run();
    expect(countCausalAnomalyTypes(run)).toBe(1);
  });
});

describe("unstored adds", () => {
  /** Adds a request from n0 to seq-kv, and its reply. */
  function store(
    trace: TraceBuilder,
    [from, to]: readonly [number, number],
    request: string,
    reply: string,
    id = 1,
  ): TraceBuilder {
    trace.message(from, "n0", "seq-kv", { type: request, msg_id: id });
    trace.message(to, "seq-kv", "n0", { type: reply, in_reply_to: id });
    return trace;
  }

  const anAdd = (value = 3) => new TraceBuilder().op("n0", "add", [1, 2], value);

  test.each([
    ["a write within it", store(anAdd(), [1.2, 1.5], "write", "write_ok"), 0],
    ["a cas within it", store(anAdd(), [1.2, 1.5], "cas", "cas_ok"), 0],
    ["nothing", anAdd(), 1],
    ["nothing, but it adds nothing", anAdd(0), 0],
    ["a read only", store(anAdd(), [1.2, 1.5], "read", "read_ok"), 1],
    ["a write that was sent before the add arrived", store(anAdd(), [0.9, 1.5], "write", "write_ok"), 1],
    ["a write that was confirmed too late", store(anAdd(), [1.2, 2.5], "write", "write_ok"), 1],
    ["a write that was refused", store(anAdd(), [1.2, 1.5], "cas", "error"), 1],
    [
      "a write that a later read confirmed",
      store(store(anAdd(), [1.2, 3], "write", "error", 1), [1.6, 1.8], "read", "read_ok", 2),
      0,
    ],
  ])("counts an add unless it waited for a confirmed write: %s", (_, trace, unstored) => {
    expect(countUnstoredAdds(trace.run())).toBe(unstored);
  });

  test("does not count an add that was not acknowledged", () => {
    expect(countUnstoredAdds(new TraceBuilder().op("n0", "add", [1, 2], 3, "info").run())).toBe(0);
  });
});
