import { Script } from "@gossip-glomers/checkers/testing";
import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { Occurrences } from "./occurrences.ts";

function scan(build: (script: Script) => void) {
  const script = new Script();
  build(script);
  const { all, refuted } = new Occurrences(runOfEvents(script.events));
  return {
    refuted: refuted.size,
    /** `sent n0 v1`: nodes and values are numbered in the order of their first occurrence. */
    occurrences: all.map(({ kind, node, value }) => `${kind} n${node} v${value}`),
  };
}

function broadcast(script: Script, at: number, node: string, value: number): void {
  script.operation(at, 0, node, "broadcast", value, { at: at + 1, type: "ok" });
}

function read(script: Script, at: number, node: string, value: readonly number[]): void {
  script.operation(at, 1, node, "read", null, { at: at + 1, type: "ok", value });
}

const gossip = (...messages: readonly number[]) => ({ type: "gossip", messages });

test("lists each occurrence once, in trace order", () => {
  const { occurrences } = scan((script) => {
    broadcast(script, 0, "n0", 7);
    script.message(2, "n0", "n1", gossip(7));
    script.message(4, "n0", "n1", gossip(7));
    read(script, 6, "n1", [7]);
    read(script, 8, "n1", [7]);
  });
  expect(occurrences).toStrictEqual(["written n0 v0", "sent n0 v0", "received n1 v0", "read n1 v0"]);
});

test("a lost message counts as sent, but not as received", () => {
  const { occurrences } = scan((script) => {
    broadcast(script, 0, "n0", 7);
    script.lost(2, "n0", "n1", gossip(7));
    read(script, 6, "n1", []);
  });
  expect(occurrences).toStrictEqual(["written n0 v0", "sent n0 v0"]);
});

test("refutes a path by a number that no client has written yet", () => {
  const { occurrences, refuted } = scan((script) => {
    broadcast(script, 0, "n0", 7);
    script.message(2, "n0", "n1", { type: "a", n: 8 });
    script.message(4, "n0", "n1", { type: "b", n: 9 });
    script.message(6, "n0", "n1", { type: "b", n: 7 });
    broadcast(script, 8, "n1", 8);
  });
  expect(occurrences).toStrictEqual(["written n0 v0", "written n1 v1"]);
  expect(refuted).toBe(2);
});

test("a number from a service is external, and one in a client's other messages is ignored", () => {
  const { occurrences } = scan((script) => {
    broadcast(script, 0, "n0", 7);
    read(script, 1, "n1", []);
    script.message(2, "n0", "seq-kv", { type: "write", value: 7 });
    script.message(3, "seq-kv", "n1", { type: "read_ok", value: 7 });
    script.message(4, "c1", "n1", gossip(7));
  });
  expect(occurrences).toStrictEqual(["written n0 v0", "external n1 v0"]);
});

test("tracks at most 100 paths", () => {
  const names = Array.from({ length: 200 }, (_, index) => "x".repeat(index + 1));
  const { occurrences } = scan((script) => {
    broadcast(script, 0, "n0", 7);
    read(script, 1, "n1", []);
    for (const name of names) script.message(2, "n0", "n1", { type: "gossip", [name]: 7 });
  });
  expect(occurrences.filter((line) => line.startsWith("sent"))).toHaveLength(100);
});
