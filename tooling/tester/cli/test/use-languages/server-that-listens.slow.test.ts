import { expect, it } from "vitest";
import { createFolder, glomers } from "../utils/built-cli.ts";

const SERVER = `import { createServer } from "node:net";
createServer().listen("metrics.sock").unref();
export function server(node) {
  node.on({ type: "echo", replyType: "echo_ok" }, ({ echo }) => ({ echo }));
}`;

it("a server's module may listen at an address that only its first instance gets", () => {
  const folder = createFolder({ "server.mjs": SERVER });
  const { code, out, err } = glomers(
    folder,
    "test -w echo --module server.mjs --node-count 2 --time-limit 1 --seed 1",
  );
  expect(code, err + out).toBe(0);
});
