import { expect, it } from "vitest";
import { createTemplate, glomers, writeFiles } from "../utils/built-cli.ts";

const SERVER = `import { broadcast, message } from "@gossip-glomers/protocol";
const tell = message("tell");
export function server(node) {
  const seen = new Set();
  node.on(tell, ({ values }) => Array.from(values).forEach((value) => seen.add(value)));
  node.serve(broadcast, {
    topology() {},
    read: () => ({ messages: [...seen] }),
    broadcast({ message: value }) {
      seen.add(value);
      for (const peer of node.peers) node.send(peer, tell, { values: seen });
    },
  });
}`;

it("a module that sends its values as a Set fails, and the report names the field", () => {
  const folder = createTemplate("--library -w broadcast");
  writeFiles(folder, { "server.ts": SERVER });
  const { code, out } = glomers(
    folder,
    "test -w broadcast --node-count 2 --time-limit 1 --module server.ts --seed 1",
  );
  expect(out).toMatch(/'values'\s+is\s+a\s+Set/);
  expect(code).toBe(1);
});
