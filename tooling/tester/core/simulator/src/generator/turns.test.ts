import { expect, test } from "vitest";
import { limit, phases, stagger } from "./combinators.ts";
import type { Generator } from "./generator.ts";
import { type InterpretOptions, interpret } from "./interpret.fixture.ts";
import { repeat } from "./sources.ts";
import { clients, eachThread, nemesis } from "./threads.ts";

const ops = repeat(() => ({ f: "any", value: null }));
const fault = nemesis(limit(1, ops));

function request(count: number, generator = ops): Generator {
  return clients(limit(count, stagger(1e9, generator)));
}

function listTurns(generator: Generator, options: InterpretOptions = {}): string {
  const run = interpret(generator, { concurrency: 3, ...options });
  return run.ops.map(({ thread }) => thread).join(" ");
}

test("the first client also takes the turn of the nemesis", () => {
  expect(listTurns(request(14), { concurrency: 5 })).toBe("0 1 2 3 4 0 0 1 2 3 4 0 0 1");
});

test("the turn of a busy client goes to the next, which keeps its own", () => {
  const turns = listTurns(request(9), { latency: ({ thread }) => (thread === 1 ? 1e12 : 0) });
  expect(turns).toBe("0 1 2 0 0 2 2 0 0");
});

test("an operation of the nemesis uses up a client's turn", () => {
  expect(listTurns(phases(request(1), fault, request(4)))).toBe("0 nemesis 2 0 0 1");
});

test("a repeat skips the turns that the baseline's nemesis took, and no others", () => {
  const turns = { nemesisTurns: [0, 0, 3] };
  expect(listTurns(phases(request(1), fault, request(4)), { turns })).toBe("2 nemesis 0 0 2 0");
});

test("even turns go to the client that has been idle longest", () => {
  expect(listTurns(request(7), { turns: { isEven: true } })).toBe("0 1 2 0 1 2 0");
});

test("eachThread gives no client a double share", () => {
  expect(listTurns(request(7, eachThread(ops)))).toBe("0 1 2 0 1 2 0");
});
