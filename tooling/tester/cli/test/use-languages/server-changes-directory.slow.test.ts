import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder, glomers } from "../utils/built-cli.ts";

const SERVER = `import { readFileSync } from "node:fs";
process.chdir("data");
const replyType = readFileSync("reply-type.txt", "utf8");
export function server(node) {
  node.on({ type: "echo", replyType }, ({ echo }) => ({ echo }));
}`;

it("a server may change its working directory, and the store stays in that of the command", () => {
  const folder = createFolder({ "server.mjs": SERVER, "data/reply-type.txt": "echo_ok" });
  const { code, err } = glomers(
    folder,
    "test -w echo --module server.mjs --node-count 2 --time-limit 1 --seed 1",
  );
  expect(code, err).toBe(0);
  expect(existsSync(join(folder, "store/latest/results.edn"))).toBe(true);
});
