/** Tests environment variables in `glomers.json` entries. These cases need a compiler or real time. */
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { describe, expect, it } from "vitest";
import { glomers, glomersInChild } from "../utils/glomers.ts";
import { createRepository, env } from "../utils/glomers-json.ts";

describe("an entry", () => {
  it.skipIf(!hasGo)(
    "gives its variables to Go in virtual time",
    { timeout: GO_BUILD_TIMEOUT_MS },
    async () => {
      const main = 'package main\nimport "os"\nfunc main() { panic("got " + os.Getenv("ECHO_PREFIX")) }';
      const folder = createRepository(
        { 1: { module: ".", env } },
        { "main.go": main, "go.mod": "module m\ngo 1.19" },
      );
      const { out, err } = await glomers(folder, "test", "-w", "echo");
      expect(out + err).toContain("got a=b");
    },
  );

  it("keeps an imported module's variables from the next part", async () => {
    const server =
      'const mode = process.env.NODE_MODE; export function server() { throw new Error("mode " + mode); }';
    const parts = { 1: { module: "s.mjs", env: { NODE_MODE: "one" } }, 2: { module: "s.mjs" } };
    const { out } = await glomersInChild(
      {},
      createRepository(parts, { "s.mjs": server }),
      "challenges",
      "--json",
    );
    const [first, second] = JSON.parse(out).tests;
    expect(JSON.stringify(first)).toContain("mode one");
    expect(JSON.stringify(second)).toContain("mode undefined");
  });
});
