import { runOfEvents } from "@gossip-glomers/checkers";
import { expect, test } from "vitest";
import { parseTestArguments } from "../options/command-line.ts";
import type { TestOptions } from "../options/read-options.ts";
import { workloadNames } from "../options/test-options.ts";
import { checkerFor } from "./checkers.ts";
import { play } from "./play.fixture.ts";
import { workloadFor } from "./registry.ts";
import { listServers } from "./stores.fixture.ts";

function optionsOf(line: string): TestOptions {
  return parseTestArguments([...line.split(" "), "--bin", "node"]);
}

test.each(workloadNames)("%s has the name by which it is asked for", (name) => {
  expect(workloadFor(optionsOf(`-w ${name}`)).name).toBe(name);
});

test("transactions are held to the models that are asked for", async () => {
  const strict = optionsOf("-w txn-list-append");
  const lax = optionsOf("-w txn-list-append --consistency-models read-uncommitted");
  const server = listServers["keeps the writes of aborted transactions"];
  const run = runOfEvents((await play(workloadFor(strict), { server })).events);
  const options = { maelstromCompat: false };
  expect(checkerFor(strict)(run, options).valid).toBe(false);
  expect(checkerFor(lax)(run, options).valid).toBe(true);
});
