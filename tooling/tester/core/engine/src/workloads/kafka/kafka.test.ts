import { checkKafka } from "@gossip-glomers/checkers";
import { isVector, keyword, type Operation, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { findRequests, runWorkload, type WorkloadRun } from "../run-workload.fixture.ts";
import { createKafkaWorkload } from "./kafka.ts";
import { correct, createCannedNode, faultyNodes } from "./logs.fixture.ts";

const workload = createKafkaWorkload({ keyCount: null, maxWritesPerKey: 16 });
const options = { server: correct, nodes: 2, concurrency: 4, rate: 200, seconds: 20 };

/** Splits a history at the recovery, which is the only gap of over 9 s. */
function splitPhases({ history }: WorkloadRun): { main: readonly Operation[]; final: readonly Operation[] } {
  const recovered = history.findIndex(({ time }, i) => time - (history[i - 1]?.time ?? 0) > 9e9);
  return { main: history.slice(0, recovered), final: history.slice(recovered) };
}

function invoked(history: readonly Operation[], f: string): readonly Operation[] {
  return history.filter((op) => op.type === "invoke" && op.f === f);
}

describe("the main phase", async () => {
  const run = await runWorkload(workload, options);
  const { main } = splitPhases(run);
  const sends = invoked(main, "send");
  const polls = invoked(main, "poll");
  const assigns = invoked(main, "assign");
  const crashes = invoked(main, "crash");

  test("sends and polls are even, and one operation in 64 is an assign", () => {
    const worked = sends.length + polls.length;
    expect(Math.abs(sends.length / worked - 1 / 2)).toBeLessThan(0.04);
    const ratio = assigns.length / worked;
    expect(ratio).toBeGreaterThan(0.5 / 64);
    expect(ratio).toBeLessThan(1.7 / 64);
  });

  test("the share of assigns can be that of Maelstrom 0.2.3", async () => {
    const assigning = createKafkaWorkload({ keyCount: null, maxWritesPerKey: 16, assignShare: 1 / 8 });
    const history = splitPhases(await runWorkload(assigning, { ...options, seconds: 5 })).main;
    const invocations = history.filter(({ type }) => type === "invoke");
    expect(invoked(history, "assign").length / invocations.length).toBeCloseTo(1 / 8, 1);
  });

  test("a client crashes every 30 s on average, and a crash sends no request", () => {
    // Four clients average 2.7 crashes in 20 s. The time of the first crash is not random.
    expect(crashes.length).toBeGreaterThanOrEqual(2);
    expect(crashes.length).toBeLessThanOrEqual(7);
    for (const crash of crashes) {
      const end = main.find(({ index, process }) => index > crash.index && process === crash.process);
      expect(end).toMatchObject({ type: "info", time: crash.time, value: null });
    }
  });

  test("keys are strings, messages 1 to 16, each sent once", () => {
    const sent = sends.map(({ value }) => JSON.stringify(value));
    expect(new Set(sent).size).toBe(sent.length);
    for (const text of sent) expect(text).toMatch(/^\[\[\{"name":"send"\},"\d+",([1-9]|1[0-6])\]\]$/);
  });

  test("a completed send has its offset, and a completed poll has a map of keys", () => {
    const ok = main.filter(({ type }) => type === "ok");
    expect(ok.find(({ f }) => f === "send")?.value).toEqual([
      [keyword("send"), expect.any(String), [expect.any(Number), expect.any(Number)]],
    ]);
    for (const { f, value } of ok) {
      if (f === "poll") expect(value).toEqual([[keyword("poll"), expect.any(Map)]]);
    }
    expect(new Set(polls.map(({ value }) => JSON.stringify(value)))).toEqual(
      new Set(['[[{"name":"poll"}]]']),
    );
  });

  test("some assigns also take the keys with unread messages", () => {
    const sizes = assigns.map(({ value }) => (isVector(value) ? value.length : 0));
    const large = sizes.filter((size) => size > 1).length;
    expect(sizes.every((size) => size >= 1)).toBe(true);
    expect(large).toBeGreaterThan(0);
    expect(large).toBeLessThan(sizes.length * 0.6);
  });

  test("the first poll has no assigned keys, and later polls are committed", () => {
    const offsets = findRequests(run.events, "poll").map((body) => JSON.stringify(body));
    // The first poll of all asks for nothing.
    expect(offsets[0]).toContain('"offsets":{}');
    expect(findRequests(run.events, "commit_offsets").length).toBeGreaterThan(0);
  });
});

test("the final phase: on each thread a crash, an assign of all keys from 0, and polls until all is read", async () => {
  const { main, final } = splitPhases(
    await runWorkload(workload, { ...options, partitions: true, seconds: 6 }),
  );
  const sentKeys = main.flatMap(({ type, f, value }) => {
    const [only] = isVector(value) ? value : [];
    return type === "ok" && f === "send" && isVector(only) ? String(only[1]) : [];
  });
  const keys = [...new Set(sentKeys)].toSorted((a, b) => Number(a) - Number(b));
  const crashes = invoked(final, "crash");
  expect(crashes).toHaveLength(4);
  const assigns = invoked(final, "assign");
  expect(assigns).toHaveLength(4);
  for (const assign of assigns) expect(assign).toMatchObject({ value: keys, seekToBeginning: true });
  for (const assign of assigns) {
    expect(crashes.map(({ process }) => process)).not.toContain(assign.process);
    const own = final.filter(({ process }) => process === assign.process);
    // A key has up to 16 messages, and a poll returns 12 per key, so two polls reach the end.
    expect(own.map(({ type, f }) => `${type} ${f}`)).toEqual([
      "invoke assign",
      "ok assign",
      "invoke poll",
      "ok poll",
      "invoke poll",
      "ok poll",
    ]);
  }
});

test("the final polls give up after ten seconds if something stays hidden", async () => {
  const { final } = splitPhases(
    await runWorkload(workload, {
      ...options,
      seconds: 5,
      server: createCannedNode(["send", "poll", "list_committed_offsets", "commit_offsets"]),
    }),
  );
  const polls = invoked(final, "poll");
  const lasted = (polls.at(-1)?.time ?? 0) - (final[0]?.time ?? 0);
  expect(lasted).toBeGreaterThan(8e9);
  expect(lasted).toBeLessThan(10e9);
  // Four threads, a pause of 0.2 s on average.
  expect(polls.length).toBeGreaterThan(150);
  expect(polls.length).toBeLessThan(250);
});

test("a single leader is valid under partitions", async () => {
  const { history } = await runWorkload(workload, {
    ...options,
    nodes: 3,
    concurrency: 6,
    rate: 100,
    partitions: true,
    latency: 20,
  });
  expect(checkKafka(runOfHistory(history))).toMatchObject({ valid: true });
});

test.each(faultyNodes)("a node that $what is caught", async ({ server, anomaly }) => {
  const { history } = await runWorkload(workload, { ...options, server, seconds: 3 });
  const { valid, result } = checkKafka(runOfHistory(history));
  expect(valid).toBe(false);
  expect(JSON.stringify(result["bad-error-types"])).toContain(`"${anomaly}"`);
});

describe("the client", () => {
  const polls = (events: WorkloadRun["events"]) =>
    findRequests(events, "poll").map((body) =>
      typeof body === "object" && body !== null && "offsets" in body ? JSON.stringify(body.offsets) : "",
    );

  test("ignores committed offsets, like Maelstrom's, and continues after the highest offset it read", async () => {
    const served = createCannedNode(["send", "poll", "list_committed_offsets", "commit_offsets"]);
    const { events } = await runWorkload(createKafkaWorkload({ keyCount: 1, maxWritesPerKey: 10_000 }), {
      ...options,
      server: served,
    });
    const asked = new Set(polls(events));
    // For key 9, the node reports the committed offset 100, and every poll returns messages up to offset 7.
    expect(asked).toContain('{"9":8}');
    expect([...asked].every((text) => /^\{("\d+":[08],?)*\}$/.test(text))).toBe(true);
    const commits = findRequests(events, "commit_offsets").map((body) => JSON.stringify(body));
    expect(commits.every((text) => text.includes('"offsets":{"9":7}'))).toBe(true);
  });

  test("a poll whose commit is refused has failed", async () => {
    const served = createCannedNode(["send", "poll", "list_committed_offsets"]);
    const { history } = await runWorkload(workload, { ...options, server: served, seconds: 3 });
    const ends = history.filter(({ type, f }) => type !== "invoke" && f === "poll");
    expect(new Set(ends.map(({ type }) => type))).toEqual(new Set(["fail"]));
    expect(ends[0]).toMatchObject({
      value: [[keyword("poll")]],
      error: [keyword("abort"), "no commit_offsets here"],
    });
  });

  test("a failed assign leaves the assignment as it was", async () => {
    const served = createCannedNode(["send"]);
    const { events, history } = await runWorkload(workload, { ...options, server: served, seconds: 5 });
    const main = splitPhases({ events, history }).main;
    expect(main.filter(({ type, f }) => type === "fail" && f === "assign").length).toBeGreaterThan(0);
    expect(new Set(polls(events).slice(0, invoked(main, "poll").length))).toEqual(new Set(["{}"]));
  });
});
