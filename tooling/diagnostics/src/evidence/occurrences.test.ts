import { runOfEvents } from "@gossip-glomers/checkers";
import { Script } from "@gossip-glomers/checkers/testing";
import { expect, test } from "vitest";
import { Occurrences } from "./occurrences.ts";

function seen(tell: (script: Script) => void) {
  const script = new Script();
  tell(script);
  const { all, refuted } = new Occurrences(runOfEvents(script.events));
  return {
    refuted: refuted.size,
    /** `sent n0 v1`: nodes and values in the order in which they came up. */
    sightings: all.map(({ kind, node, value: fact }) => `${kind} n${node} v${fact}`),
  };
}

function give(script: Script, at: number, node: string, value: number): void {
  script.operation(at, 0, node, "broadcast", value, { at: at + 1, type: "ok" });
}

function read(script: Script, at: number, node: string, value: readonly number[]): void {
  script.operation(at, 1, node, "read", null, { at: at + 1, type: "ok", value });
}

const gossip = (...messages: readonly number[]) => ({ type: "gossip", messages });

test("sightings come in the order of the trace, each once", () => {
  const { sightings } = seen((script) => {
    give(script, 0, "n0", 7);
    script.message(2, "n0", "n1", gossip(7));
    script.message(4, "n0", "n1", gossip(7));
    read(script, 6, "n1", [7]);
    read(script, 8, "n1", [7]);
  });
  expect(sightings).toStrictEqual(["given n0 v0", "sent n0 v0", "received n1 v0", "shown n1 v0"]);
});

test("what is lost is sent and not received", () => {
  const { sightings } = seen((script) => {
    give(script, 0, "n0", 7);
    script.lost(2, "n0", "n1", gossip(7));
    read(script, 6, "n1", []);
  });
  expect(sightings).toStrictEqual(["given n0 v0", "sent n0 v0"]);
});

test("a place is refuted by a number that is no value, or none yet", () => {
  const { sightings, refuted } = seen((script) => {
    give(script, 0, "n0", 7);
    script.message(2, "n0", "n1", { type: "a", n: 8 });
    script.message(4, "n0", "n1", { type: "b", n: 9 });
    script.message(6, "n0", "n1", { type: "b", n: 7 });
    give(script, 8, "n1", 8);
  });
  expect(sightings).toStrictEqual(["given n0 v0", "given n1 v1"]);
  expect(refuted).toBe(2);
});

test("a service tells what nobody can follow, a client nothing", () => {
  const { sightings } = seen((script) => {
    give(script, 0, "n0", 7);
    read(script, 1, "n1", []);
    script.message(2, "n0", "seq-kv", { type: "write", value: 7 });
    script.message(3, "seq-kv", "n1", { type: "read_ok", value: 7 });
    script.message(4, "c1", "n1", gossip(7));
  });
  expect(sightings).toStrictEqual(["given n0 v0", "elsewhere n1 v0"]);
});

test("fields that are named at random are too many places to learn from", () => {
  const names = Array.from({ length: 200 }, (_, place) => "x".repeat(place + 1));
  const { sightings } = seen((script) => {
    give(script, 0, "n0", 7);
    read(script, 1, "n1", []);
    for (const name of names) script.message(2, "n0", "n1", { type: "gossip", [name]: 7 });
  });
  expect(sightings.filter((one) => one.startsWith("sent"))).toHaveLength(100);
});
