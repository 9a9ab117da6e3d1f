import { Script } from "@gossip-glomers/checkers/testing";
import { isBetweenNodes, runOfEvents, type SendEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { nameFieldPaths } from "../../test/field-names.ts";
import { inferFieldRoles } from "./field-roles.ts";
import { Occurrences } from "./occurrences.ts";

type Encoder = (value: number) => SendEvent["body"];

/** Clients write the values from 0 to `count - 1`. Each node sends its values to both peers, and is read. */
function inferRoles(count: number, encode: Encoder, readResult?: readonly number[]) {
  const values = Array.from({ length: count }, (_, value) => value);
  const script = new Script();
  for (const value of values) {
    const origin = `n${value % 3}`;
    script.operation(value * 10, 0, origin, "broadcast", value, { at: value * 10 + 1, type: "ok" });
    for (const other of ["n0", "n1", "n2"])
      if (other !== origin) script.message(value * 10 + 2, origin, other, encode(value));
  }
  for (const node of ["n0", "n1", "n2"])
    script.operation(count * 10, 1, node, "read", null, {
      at: count * 10 + 1,
      type: "ok",
      value: readResult ?? values,
    });
  const run = runOfEvents(script.events);
  const occurrences = new Occurrences(run);
  const { roleOf, isComplete, hasHiddenCarriers } = inferFieldRoles(occurrences);
  const roles: Record<string, string> = {};
  for (const message of run.messages.values())
    if (isBetweenNodes(message))
      for (const [path, field] of nameFieldPaths(occurrences.paths, message)) roles[field] = roleOf(path);
  return { roles, isComplete, hasHiddenCarriers };
}

test("a field carries values if its sender always knew them, and a counter does not", () => {
  expect(inferRoles(20, (value) => ({ messages: [value], n: Math.floor(value / 3) + 1 }))).toStrictEqual({
    roles: { messages: "carrier", n: "unrelated" },
    isComplete: true,
    hasHiddenCarriers: false,
  });
});

test("a counter that runs ahead of the written values is unrelated", () => {
  expect(inferRoles(20, (value) => ({ m: value, round: value + 1 })).roles).toStrictEqual({
    m: "carrier",
    round: "unrelated",
  });
});

test("a field stays uncertain until chance is ruled out", () => {
  // Each value gives log2(3) bits of evidence, so six values are not enough.
  expect(inferRoles(6, (value) => ({ m: value }))).toStrictEqual({
    roles: { m: "uncertain" },
    isComplete: false,
    hasHiddenCarriers: false,
  });
  expect(inferRoles(7, (value) => ({ m: value })).roles).toStrictEqual({ m: "carrier" });
});

test("a rare field is unrelated only if the other fields explain all values", () => {
  const { roles } = inferRoles(20, (value) => {
    if (value === 0) return { type: "tell", m: value, height: 0 };
    return value === 1 ? { type: "catch-up", all: [value] } : { type: "tell", m: value };
  });
  // The value 1 reached the nodes but never appeared in `.m`, so another field must have carried it.
  expect(roles).toStrictEqual({ m: "carrier", height: "uncertain", all: "uncertain" });
  const explained = inferRoles(20, (value) => ({
    type: "tell",
    m: value,
    ...(value === 0 ? { height: 0 } : {}),
  }));
  expect(explained.roles).toStrictEqual({ m: "carrier", height: "unrelated" });
});

test("values that nodes have, but no field explains, imply a hidden carrier", () => {
  expect(inferRoles(20, (value) => ({ m: `<${value}>` }))).toStrictEqual({
    roles: {},
    isComplete: false,
    hasHiddenCarriers: true,
  });
  // Values from 15 on are sent in an unreadable form.
  expect(inferRoles(20, (value) => (value < 15 ? { m: value } : { m: `<${value}>` }))).toStrictEqual({
    roles: { m: "carrier" },
    isComplete: false,
    hasHiddenCarriers: true,
  });
});

test("no hidden carrier is assumed if no read returns a value", () => {
  expect(inferRoles(20, (value) => ({ m: `<${value}>` }), [])).toMatchObject({ hasHiddenCarriers: false });
});

test("a field is not refuted by a value that its sender may have from a service", () => {
  const script = new Script();
  for (let value = 0; value < 20; value++) {
    script.operation(value * 10, 0, "n0", "broadcast", value, { at: value * 10 + 1, type: "ok" });
    script.operation(value * 10, 1, "n1", "read", null, { at: value * 10 + 1, type: "ok", value: [] });
    script.message(value * 10 + 2, "seq-kv", "n1", { type: "read_ok", value: [value] });
    script.message(value * 10 + 4, "n1", "n0", { type: "gossip", m: value });
  }
  const run = runOfEvents(script.events);
  const occurrences = new Occurrences(run);
  const gossip = [...run.messages.values()].filter(({ src }) => src === "n1").at(-1);
  const [path] = gossip === undefined ? [] : nameFieldPaths(occurrences.paths, gossip).keys();
  expect(path && inferFieldRoles(occurrences).roleOf(path)).toBe("uncertain");
});
