import { type Operation, pairCalls, runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import type { ClientRegisterOp } from "../../src/linearizability/client-ops.ts";
import { checkLinearizableByKey } from "../../src/maelstrom/lin-kv.ts";
import { findRegisterWitness } from "../../src/model/register-model.ts";
import { findWitnessAmongWrites } from "../../src/model/witness-among-writes.ts";
import { isLinearizable } from "./oracle.ts";
import { simulateRegister } from "./simulated-register.ts";

/** Changes the result of the last successful read, and returns the witness if that breaks the history. */
function breakLastRead(seed: number, operations: number) {
  const correct = simulateRegister({
    seed,
    operations,
    clients: 3,
    values: 3,
    infoShare: 1 / operations,
    hasErrorNames: true,
  });
  const last = correct.findLast(({ f, type }) => f === "read" && type === "ok");
  const history = correct.map((op) => (op === last ? { ...op, value: (Number(op.value) + 1) % 3 } : op));
  const [register] = checkLinearizableByKey(runOfHistory(history)).analysis.registers;
  if (register?.valid !== false || register.firstUnlinearizable === null) return null;
  return { history, witness: findRegisterWitness(register.ops, register.firstUnlinearizable) };
}

function expectNoOrder(history: readonly Operation[], witness: readonly ClientRegisterOp[]): void {
  const members = new Set(witness.map(({ invocation }) => invocation));
  const calls = pairCalls(history);
  for (let mask = 0; mask < 2 ** calls.length; mask++) {
    const kept = calls.filter(
      ({ invocation }, position) => members.has(invocation) || (mask >> position) & 1,
    );
    const entries = new Set<Operation | null>(
      kept.flatMap(({ invocation, completion }) => [invocation, completion]),
    );
    expect(
      isLinearizable(
        history.filter((op) => entries.has(op)),
        "definition",
      ),
    ).toBe(false);
  }
}

test("the witness of a register has no order with any subset of the other operations", () => {
  const broken = Array.from({ length: 60 }, (_, seed) => breakLastRead(seed, 6)).flatMap(
    (found) => found ?? [],
  );
  expect(broken.length).toBeGreaterThan(20);
  for (const { history, witness } of broken) {
    expectNoOrder(history, witness ?? []);
  }
});

test("a long history gets a witness among its latest operations, which is contradictory in the whole history", () => {
  const broken = Array.from({ length: 60 }, (_, seed) => breakLastRead(seed, 100)).flatMap(
    (found) => found ?? [],
  );
  const explained = broken.filter(({ witness }) => witness !== null);
  expect(explained.length).toBeGreaterThan(10);
  for (const { history, witness } of explained) {
    // Remove the reads and errors outside the witness, so that only the witness observes the register.
    const members = new Set(witness?.map(({ invocation }) => invocation));
    const kept = pairCalls(history).filter(
      ({ invocation, completion }) =>
        members.has(invocation) || (invocation.f !== "read" && completion?.type !== "fail"),
    );
    const entries = new Set<Operation | null>(
      kept.flatMap(({ invocation, completion }) => [invocation, completion]),
    );
    expect(checkLinearizableByKey(runOfHistory(history.filter((op) => entries.has(op)))).valid).toBe(false);
  }
});

test("two reads that disagree on the last write are found among forty concurrent writes", () => {
  const writers = Array.from({ length: 40 }, (_, process) => process);
  const events = [
    ...writers.map((process) => ({ process, type: "invoke", f: "write", value: process }) as const),
    ...writers.map((process) => ({ process, type: "ok", f: "write", value: process }) as const),
    { process: 0, type: "invoke", f: "read", value: null },
    { process: 1, type: "invoke", f: "read", value: null },
    { process: 0, type: "ok", f: "read", value: 5 },
    { process: 1, type: "ok", f: "read", value: 8 },
  ] as const;
  const history = events.map((event, index) => ({ ...event, index, time: index }));
  const [register] = checkLinearizableByKey(runOfHistory(history)).analysis.registers;
  const blocked = register?.firstUnlinearizable ?? expect.unreachable();
  const witness = findWitnessAmongWrites(register?.ops ?? [], blocked);
  expect(witness?.map(({ end }) => `${end.f} ${end.value}`)).toEqual([
    "write 5",
    "write 8",
    "read 5",
    "read 8",
  ]);
});

test("a witness among writes has no order with any subset of the other operations", () => {
  let witnessCount = 0;
  for (let seed = 0; seed < 60; seed++) {
    const { history } = breakLastRead(seed, 6) ?? { history: [] };
    const [register] = checkLinearizableByKey(runOfHistory(history)).analysis.registers;
    if (register === undefined || register.firstUnlinearizable === null) continue;
    const witness = findWitnessAmongWrites(register.ops, register.firstUnlinearizable);
    if (witness === null) continue;
    witnessCount++;
    expectNoOrder(history, witness);
  }
  expect(witnessCount).toBeGreaterThan(20);
});
