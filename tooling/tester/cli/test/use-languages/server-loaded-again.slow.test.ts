import { expect, it } from "vitest";
import { createFolder, glomers } from "../utils/built-cli.ts";

const SERVER = `import { register } from "registry";
Object.defineProperty(Set.prototype, "toJSON", { value() { return [...this][0]; } });
register("echo");
if (process.argv.includes("--server")) throw new Error("unknown option");
console.log("loaded");
export function server(node) {
  node.on({ type: "echo", replyType: "echo_ok" }, ({ echo }) => ({ echo: new Set([echo]) }));
}`;

const REGISTRY = `const names = new Set();
exports.register = (name) => {
  if (names.has(name)) throw new Error(name + " is already registered");
  names.add(name);
};`;

it("a server's module may do what a process can do only once", () => {
  const folder = createFolder({
    "server.mjs": SERVER,
    "node_modules/registry/package.json": "{}",
    "node_modules/registry/index.js": REGISTRY,
  });
  const { code, out, err } = glomers(
    folder,
    "test -w echo --module server.mjs --node-count 2 --time-limit 1 --seed 1",
  );
  expect(code, err + out).toBe(0);
});
