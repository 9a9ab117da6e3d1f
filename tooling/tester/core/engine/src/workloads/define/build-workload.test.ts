import { phrase } from "@gossip-glomers/diagnostics";
import { verifyFindings } from "@gossip-glomers/diagnostics/testing/proofs";
import { type Operation, printEdn, traceLine } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { buildTestCommand, parseTestArguments } from "../../options/command-line.ts";
import type { WorkloadDefinition } from "./api.ts";
import { defineWorkload, t } from "./index.ts";
import { type Body, type Handlers, runDefined } from "./run-defined.fixture.ts";

const messages = {
  take: { request: { count: t.integer }, reply: { left: t.integer }, errors: { "sold-out": 1000 } },
  peek: { reply: { left: t.integer }, readOnly: true },
};

/** Tickets are taken from a stock of ten. */
const definition: WorkloadDefinition<typeof messages, number> = {
  name: "tickets",
  messages,
  generate: ({ random }) =>
    random.float() < 0.5 ? { type: "peek" } : { type: "take", count: 1 + random.integer(2) },
  model: {
    initial: 10,
    step: {
      take: (left, { count }) =>
        left < count ? { error: "sold-out" } : { state: left - count, reply: { left: left - count } },
      peek: (left) => ({ reply: { left } }),
    },
  },
};
const tickets = defineWorkload(definition);

function correctNode(): Handlers {
  let left = 10;
  return {
    peek: () => ({ left }),
    take({ count }) {
      if (left < Number(count)) return 1000;
      left -= Number(count);
      return { left };
    },
  };
}

const neverReply = (): Promise<never> => new Promise(() => {});

function script(...operations: readonly string[]): readonly string[] {
  return operations.flatMap((operation, index) => ["--at", `${index * 10}ms n0 ${operation}`]);
}

function listCompletions(history: readonly Operation[]): readonly string[] {
  return history
    .filter(({ type }) => type !== "invoke")
    .map(({ type, f, value, error }) => `${type} ${f} ${printEdn(error ?? value)}`);
}

describe("a model", () => {
  test("passes a correct node, and fails nodes that each keep a stock of their own", async () => {
    expect((await runDefined(tickets, correctNode)).valid).toBe(true);
    expect((await runDefined(tickets, correctNode, ["--node-count", "2"])).valid).toBe(false);
  });

  test("verifies a declared error", async () => {
    const args = [...script("take {:count 1}"), "--no-final-phase"];
    const { valid, run } = await runDefined(tickets, () => ({ take: () => 1000 }), args);
    expect(listCompletions(run.history)).toEqual(["fail take [:sold-out nil]"]);
    expect(valid).toBe(false);
  });

  test("counts a correct declared error as a success", async () => {
    const args = [...script("take {:count 11}"), "--availability", "total"];
    expect((await runDefined(tickets, correctNode, args)).valid).toBe(true);
  });

  test.each([
    ["a definite error had no effect", () => 11, "fail", false],
    ["an indefinite error may have had one", () => 13, "info", true],
    ["a timeout may have had one", neverReply, "info", true],
  ])("assumes that %s", async (_, refuse, type, valid) => {
    const takesBeforeFailing = (): Handlers => {
      const node = correctNode();
      return {
        ...node,
        take: (request) => (node.take?.(request) && request.count === 2 ? refuse() : { left: 9 }),
      };
    };
    const result = await runDefined(
      tickets,
      takesBeforeFailing,
      script("take {:count 1}", "take {:count 2}", "peek"),
    );
    expect(result.run.history[3]?.type).toBe(type);
    expect(result.valid).toBe(valid);
  });

  test("ignores an error that only another message declares", async () => {
    const workload = defineWorkload({
      name: "doors",
      messages: { open: { errors: { abort: 14 } }, knock: {} },
      generate: ({ index }) => ({ type: index === 0 ? "open" : "knock" }),
      model: { initial: null, step: { open: () => ({}), knock: () => ({}) } },
    });
    let knocks = 0;
    const { valid } = await runDefined(workload, () => ({
      open: () => ({}),
      knock: () => (knocks++ % 2 === 0 ? {} : 14),
    }));
    expect(valid).toBe(true);
  });

  test("can accept any reply with a property, such as a rising token", async () => {
    const workload = defineWorkload({
      name: "tokens",
      messages: { next: { reply: { token: t.integer } } },
      generate: () => ({ type: "next" }),
      model: {
        initial: 0,
        step: {
          next: (last, _, seen) =>
            seen !== undefined && seen.token > last ? { state: seen.token, reply: {} } : [],
        },
      },
    });
    const countBy = (stride: number) => (): Handlers => {
      let count = 0;
      return { next: () => ({ token: 1000 + stride * count++ }) };
    };
    expect((await runDefined(workload, countBy(7))).valid).toBe(true);
    expect((await runDefined(workload, countBy(-1))).valid).toBe(false);
  });
});

describe("a client", () => {
  test("gives up a read-only request as failed, after the workload's timeout", async () => {
    const workload = defineWorkload({ ...definition, timeoutMs: 250 });
    const { run } = await runDefined(workload, () => ({ peek: neverReply }), script("peek"));
    expect(run.history[1]).toMatchObject({ type: "fail", time: 250e6 });
  });

  test("sees its own earlier calls, and an index that no other request has", async () => {
    const seen = new Map<number, string>();
    const workload = defineWorkload({
      ...definition,
      generate({ client, index, last, calls }) {
        seen.set(index, `${client}: ${calls.map(({ reply }) => reply?.left)} / ${last?.reply?.left}`);
        return { type: "take", count: 1 };
      },
    });
    await runDefined(workload, correctNode);
    expect([...seen.values()].slice(0, 5)).toEqual([
      "0:  / undefined",
      "1:  / undefined",
      "0: 9 / 9",
      "0: 9,7 / 7",
      "1: 8 / 8",
    ]);
  });

  test("sends its final requests in order, and the invariant sees them", async () => {
    const workload = defineWorkload({
      ...definition,
      final: ({ client }) => (client === 1 ? [{ type: "take", count: 99 }, { type: "peek" }] : []),
      invariant: (history) =>
        history
          .filter(({ isFinal }) => isFinal)
          .map((call) => ({ message: `${call.type} ${call.error}`, calls: [call] })),
    });
    const { valid, results } = await runDefined(workload, correctNode);
    expect(valid).toBe(false);
    expect(results.workload).toMatchObject({
      invariant: { violations: [{ message: "take sold-out" }, { message: "peek undefined" }] },
    });
  });
});

test.each<[operation: string, reply: Body, step: string]>([
  ["double {:amount 5}", { result: 7 }, "double(5) returned 7"],
  ["double {:amount 5}", { result: 5 }, "double(5) returned 5"],
  ["read", { doc: {} }, "read() returned {}"],
])("without a model, the diagram of %s quotes the reply %j", async (operation, reply, step) => {
  const workload = defineWorkload({
    name: "doubling",
    messages: {
      double: { request: { amount: t.integer }, reply: { result: t.integer } },
      read: { reply: { doc: t.json } },
    },
    generate: () => ({ type: "read" }),
    invariant: (calls) => [{ message: "The reply is wrong.", calls }],
  });
  const node = () => ({ double: () => reply, read: () => reply });
  const { findings, run } = await runDefined(workload, node, [...script(operation), "--no-final-phase"]);
  expect(verifyFindings(findings, run.events, () => []).problems).toEqual([]);
  expect(findings[0]?.story.steps.at(-1)?.sentence).toContain(step);
});

test.each([
  [{}, "left"],
  [{ left: "3" }, "left"],
  [{ left: 3, note: "hello" }, "note"],
])("the malformed reply %j is quoted beside the expected one", async (reply, field) => {
  const { findings } = await runDefined(tickets, () => ({ peek: () => reply }), script("peek"));
  expect(findings[0]?.kind).toBe("malformed-reply");
  expect(findings[0]?.story.headline).toContain(field);
  expect(findings[0]?.details.join("\n")).toContain(
    '{"type": "peek_ok", "in_reply_to": msg_id, "left": integer}',
  );
});

test("an integer that JavaScript would round is rejected with the reason", async () => {
  const { findings } = await runDefined(tickets, () => ({ peek: () => ({ left: 2 ** 60 }) }), script("peek"));
  expect(findings[0]?.phrases.summary).toContainEqual(phrase("advice-integer-too-large"));
});

test("a seed gives the same run every time, and another seed another", async () => {
  const trace = async (seed: number): Promise<string> => {
    const { run } = await runDefined(
      tickets,
      correctNode,
      ["--faults", "pause", "--nemesis-interval", "1"],
      seed,
    );
    return run.events.map(traceLine).join("\n");
  };
  expect(await trace(5)).toBe(await trace(5));
  expect(await trace(5)).not.toBe(await trace(6));
});

describe("options", () => {
  const parse = (...args: readonly string[]) =>
    parseTestArguments(
      ["-w", "./tickets.ts", "--bin", "node", "--node-count", "3", ...args],
      [],
      undefined,
      tickets,
    );

  test("give each node two clients, and the repeat command keeps another number", () => {
    expect(parse().concurrency).toBe(6);
    expect(buildTestCommand(parse("--concurrency", "1n"), 1)).toContain(
      "-w ./tickets.ts --bin node --node-count 3 --concurrency 1n",
    );
  });

  test.each([
    ["steal", "Must be an operation of tickets: take {:count integer}, peek"],
    ["take", "Must have the form take {:count integer}"],
    ['take {:count "1"}', "Must have the form take {:count integer}"],
    ["take {:count 1, :colour 2}", "Must have the form take {:count integer}"],
    ["peek 1", "Must have the form peek"],
  ])("reject the scripted operation %s", (operation, message) => {
    expect(() => parse(...script(operation))).toThrow(message);
  });

  test("never load a file themselves", () => {
    expect(() => parseTestArguments(["-w", "./tickets.ts", "--bin", "node"])).toThrow("pass it with -w");
  });
});
