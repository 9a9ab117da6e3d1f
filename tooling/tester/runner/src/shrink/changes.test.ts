import { parseTestArguments, toTestArguments } from "@gossip-glomers/engine";
import { expect, test } from "vitest";
import { withoutIdleClients, withoutNode, withShorterGaps } from "./changes.ts";

const args = [
  ..."-w broadcast --module m --node-count 3 --concurrency 1n --slow n0=50,n2=200".split(" "),
  ...["1-2s cut n0 n2", "1s lose n0->n1", "3s n0 read", "9s n2 broadcast 7"].flatMap((line) => [
    "--at",
    line,
  ]),
];
const options = parseTestArguments(args);

test("removing a node renumbers the others in faults, operations and --slow", () => {
  const words = toTestArguments(withoutNode(options, "n0")).join(" ");
  expect(words).toMatch(/--node-count 2 .*--slow n1=200 --at 1-2s cut n1 --at 9s n1 broadcast 7$/);
  expect(parseTestArguments(toTestArguments(withoutNode(options, "n0"))).nodes).toEqual(["n0", "n1"]);
});

test("removing idle clients keeps the others apart, and on their nodes", () => {
  const lines = ["1s n1/9 read", "2s n0/5 read", "3s n1/4 read"].flatMap((line) => ["--at", line]);
  const sparse = parseTestArguments([..."-w broadcast --module m --node-count 2".split(" "), ...lines]);
  const words = toTestArguments(withoutIdleClients(sparse)).join(" ");
  expect(words).toMatch(/1s n1\/2 read --at 2s n0 read --at 3s n1 read$/);
});

test("shortening gaps keeps the order of events", () => {
  const words = toTestArguments(withShorterGaps(options, 0.5)).join(" ");
  expect(words).toMatch(/0.5-1s cut n0 n2 --at 0.5s lose n0->n1 --at 1.5s n0 read --at 2s n2 broadcast 7$/);
});
