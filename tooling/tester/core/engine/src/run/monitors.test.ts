import { broadcast, type Node } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { collectSimulationOutput, inVirtualTime, parseTestArguments, type RunConfig } from "../index.ts";

const options = parseTestArguments(
  "-w broadcast --module any --node-count 2 --time-limit 2 --rate 50".split(" "),
);

/** The two nodes send each value back and forth forever. */
function bounce(node: Node): void {
  node.serve(broadcast, {
    topology: () => ({}),
    read: () => ({ messages: [] }),
    broadcast({ message }) {
      node.send(node.id === "n0" ? "n1" : "n0", broadcast.broadcast, { message });
      return {};
    },
  });
}

function ignore(node: Node): void {
  node.serve(broadcast, { topology: () => ({}), read: () => ({ messages: [] }), broadcast: () => ({}) });
}

const budget = { messages: 10, megabytes: 10 };

test.each<[string, typeof bounce, Partial<RunConfig>, string | undefined]>([
  ["a run within its limits has no stop reason", ignore, { maxEvents: 10_000, maxMessages: 10 }, undefined],
  ["heavy traffic exceeds the budget", ignore, { budget }, "budget"],
  ["a storm is reported as a storm, even if it exceeds the budget", bounce, { budget }, "storm"],
  [
    "a message limit that is reached first is reported in place of the storm",
    bounce,
    { maxMessages: 50 },
    "limit",
  ],
])("%s", async (_, server, limits, kind) => {
  const environment = inVirtualTime(server);
  const { stopReason } = await collectSimulationOutput({
    options,
    seed: 1,
    environment,
    limitsStorms: true,
    ...limits,
  });
  expect(stopReason?.kind).toBe(kind);
});
