/** The built bundle, on the real clock. */
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { fixture, glomersInChild, scriptOperations, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

test("`test --bin` passes a correct process in real time", async () => {
  const args = ["-w", "echo", "--node-count", "1", ...scriptOperations('n0 echo "hi"', 'n0 echo "ho"')];
  const node = ["--bin", fixture("misbehave.mjs"), "--", "never"];
  const { code, out } = await glomersInChild({}, createDirectory().path, "test", ...args, ...node);
  expect(out).toMatch(/^VALID +echo on 1 node: all 2 operations succeeded/m);
  expect(code).toBe(exitCode.valid);
});
