import { expect, it, onTestFinished, vi } from "vitest";
import { createFolder, glomers } from "../utils/built-cli.ts";

const FILES = {
  "server.mjs": `import { copy } from "@/copy.mjs";
    export const server = (node) => node.on({ type: "echo", replyType: "echo_ok" }, copy);`,
  "lib/copy.mjs": "export const copy = ({ echo }) => ({ echo });",
  "register.mjs": `import { register } from "node:module";
    register("./aliases.mjs", import.meta.url);`,
  "aliases.mjs": `export function resolve(specifier, context, next) {
    if (!specifier.startsWith("@/")) return next(specifier, context);
    return next(new URL("lib/" + specifier.slice(2), context.parentURL).href, context);
  }`,
};

it("a server may import through an alias that a loader of Node's resolves", () => {
  vi.stubEnv("NODE_OPTIONS", "--import ./register.mjs");
  onTestFinished(() => void vi.unstubAllEnvs());
  const { code, out, err } = glomers(
    createFolder(FILES),
    "test -w echo --module server.mjs --node-count 2 --time-limit 1 --seed 1",
  );
  expect(code, err + out).toBe(0);
});
