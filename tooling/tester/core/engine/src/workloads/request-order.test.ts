import { broadcast, type Node } from "@gossip-glomers/protocol";
import { isClient, isExactRecord } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { parseTestArguments } from "../options/command-line.ts";
import { selectWorkload } from "./registry.ts";
import { runWorkload } from "./run-workload.fixture.ts";

/** Accepts `topology`, without which the run cannot start. Other requests get the error not-supported. */
function rejectRequests(node: Node): void {
  node.on(broadcast.topology, () => {});
}

// The expected orders are those in the journals of real Maelstrom runs.
test.each([
  ["broadcast", ["type,message,msg_id", "type,msg_id", "type,topology,msg_id"]],
  ["echo", ["echo,type,msg_id"]],
  ["g-counter", ["delta,type,msg_id", "type,msg_id"]],
  ["g-set", ["element,type,msg_id", "type,msg_id"]],
  ["kafka", ["key,msg,type,msg_id", "keys,type,msg_id", "offsets,type,msg_id"]],
  ["lin-kv", ["key,from,to,type,msg_id", "key,type,msg_id", "key,value,type,msg_id"]],
  ["pn-counter", ["delta,type,msg_id", "type,msg_id"]],
  ["txn-list-append", ["txn,type,msg_id"]],
  ["txn-rw-register", ["txn,type,msg_id"]],
  ["unique-ids", ["type,msg_id"]],
])("requests of %s have their fields in Maelstrom's order", async (name, orders) => {
  const workload = selectWorkload(name).createClients(parseTestArguments(["-w", name, "--bin", "node"]));
  const { events } = await runWorkload(workload, { server: rejectRequests, concurrency: 6, seconds: 20 });
  const found = new Set<string>();
  for (const event of events) {
    if (event.kind !== "send" || !isClient(event.src) || !isExactRecord(event.body)) continue;
    if (event.body.type !== "init") found.add(Object.keys(event.body).join());
  }
  expect([...found].sort()).toEqual(orders);
});
