import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { parseTestArguments } from "../options/command-line.ts";
import type { TestOptions } from "../options/resolved-options.ts";
import { exampleNames, workloadNames } from "./names.ts";
import { examples, selectWorkload } from "./registry.ts";
import { runWorkload } from "./run-workload.fixture.ts";
import { listServers } from "./stores.fixture.ts";

function parseLine(line: string): TestOptions {
  return parseTestArguments([...line.split(" "), "--bin", "node"]);
}

test.each(workloadNames)("-w %s selects the workload of that name", (name) => {
  expect(selectWorkload(name).createClients(parseLine(`-w ${name}`)).name).toBe(name);
});

test("transactions are checked against the requested consistency models", async () => {
  const { createClients, createChecker } = selectWorkload("txn-list-append");
  const strict = parseLine("-w txn-list-append");
  const lax = parseLine("-w txn-list-append --consistency-models read-uncommitted");
  const server = listServers["keeps the writes of aborted transactions"];
  const run = runOfEvents((await runWorkload(createClients(strict), { server })).events);
  const options = { maelstromCompat: false };
  expect(createChecker(strict)(run, options).valid).toBe(false);
  expect(createChecker(lax)(run, options).valid).toBe(true);
});

test("the list of example names matches the examples", () => {
  expect(exampleNames).toEqual(examples.map(({ name }) => name));
});
