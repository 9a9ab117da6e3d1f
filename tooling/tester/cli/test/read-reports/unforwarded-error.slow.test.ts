import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { createTestDirectory, glomers } from "../utils/glomers.ts";

test.each([
  { ending: "", namesCure: true },
  { ending: ".catch(forwardError)", namesCure: false },
])(
  "the report on a valid proxy names forwardError only if it is missing: %j",
  async ({ ending, namesCure }) => {
    const { path } = createTestDirectory();
    const proxy = `
    import { forwardError, kv, linKvWorkload } from "@gossip-glomers/protocol";
    export function server(node) {
      for (const type of ["read", "write", "cas"])
        node.on(linKvWorkload[type], (request) => node.rpc("lin-kv", kv[type], request)${ending});
    }`;
    writeFileSync(join(path, "proxy.mjs"), proxy);
    symlinkSync(join(import.meta.dirname, "../../node_modules"), join(path, "node_modules"));
    const flags = "-w lin-kv --module proxy.mjs --node-count 2 --rate 20 --time-limit 5 --seed 1";
    const { code, out } = await glomers(path, "test", ...flags.split(" "));
    expect(code).toBe(exitCode.valid);
    expect(out.includes("forwardError")).toBe(namesCure);
  },
);
