// Holds since release 97e378c32.

import { expect, it } from "vitest";
import { createTemplate, glomers, writeFiles } from "../user.ts";

const SERVER = `import { broadcast, message } from "@gossip-glomers/protocol";
const tell = message("tell");
export function server(node) {
  const seen = new Set();
  node.on(tell, ({ value }) => seen.add(value));
  node.serve(broadcast, {
    topology() {},
    read: () => ({ messages: [...seen] }),
    async broadcast({ message: value }) {
      seen.add(value);
      const rumour = { value, waitingFor: new Set(node.peers), onAck() {} };
      for (const peer of rumour.waitingFor) await node.rpc(peer, tell, rumour);
    },
  });
}`;

it("a module may send a record with a Set and a function that only the sender uses", () => {
  const folder = createTemplate("--library -w broadcast");
  writeFiles(folder, { "server.ts": SERVER });
  expect(glomers(folder, "challenges 3b --module server.ts --seed 1").code).toBe(0);
});
