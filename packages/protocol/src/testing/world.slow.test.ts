import { expect, test } from "vitest";
import { message } from "../definition.ts";
import type { Node } from "../node/node.ts";
import { cluster } from "./cluster.ts";
import { probe } from "./probe.ts";

const ping = message("ping");

function bounceForever(node: Node): void {
  node.on(ping, (_, { src }) => {
    for (const peer of node.peers) node.send(peer, ping, {});
    // The client must keep waiting, or its request would end before the loop does.
    return src === "c1" ? node.sleep(1) : undefined;
  });
}

test("a request that starts a message loop throws, and names the message", async () => {
  const { node } = await cluster(bounceForever, { nodes: 2 });
  await expect(node("n0").request("c1", ping, {})).rejects.toThrow(/^Time stands still.*"type":"ping"/);
});

test("advance throws if a timer keeps setting another without a delay", async () => {
  const { node, world } = await probe(() => {});
  const repeat = (): void => void node.after(0, repeat);
  repeat();
  await expect(world.advance(1)).rejects.toThrow(/^Time stands still.*A timer keeps/);
});
