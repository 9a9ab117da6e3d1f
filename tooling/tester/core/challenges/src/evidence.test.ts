import { inVirtualTime, runAndJudge } from "@gossip-glomers/engine";
import { parseTestArguments } from "@gossip-glomers/engine/data";
import { broadcast, message, type Node } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { hasEndedInStorm } from "./failed-check.ts";

const gossip = message<{ message: number }, Record<string, never>>("gossip");

/** Forwards every value on every receipt, so the values circulate forever. */
function forwardEverything(node: Node): void {
  function forward(value: number): void {
    for (const peer of node.peers) node.rpc(peer, gossip, { message: value }).catch(() => {});
  }
  node.serve(broadcast, {
    topology: () => {},
    broadcast: (request) => forward(Number(request.message)),
    read: () => ({ messages: [] }),
  });
  node.on(gossip, (request) => {
    forward(request.message);
    return {};
  });
}

test("a stopped run has ended in a storm unless it was suspended", async () => {
  const options = parseTestArguments("-w broadcast --module any --node-count 3 --time-limit 2".split(" "));
  const environment = inVirtualTime(forwardEverything);
  const outcome = await runAndJudge({ options, seed: 1, environment, limitsStorms: true });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  const { judged } = outcome;
  expect(judged.findings[0]?.kind).toBe("flood");
  expect(hasEndedInStorm(outcome)).toBe(true);
  expect(hasEndedInStorm({ ...outcome, judged: { ...judged, wasSuspended: true } })).toBe(false);
});
