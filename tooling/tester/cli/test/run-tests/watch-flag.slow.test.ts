/** `glomers test --watch` must print a new verdict after each change. */

import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { describeWait } from "../../src/watch/watch.ts";
import { createTempDirectory, spawnGlomers } from "../utils/glomers.ts";
import { toPattern } from "../utils/wording.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

const save = (expression: string): void =>
  writeFileSync(
    join(directory.path, "server.mjs"),
    `const echo = { type: "echo", replyType: "echo_ok", checkRequest: null, checkReply: null };
     export const server = (node) => node.on(echo, (request) => ({ echo: ${expression} }));`,
  );

it("tests a module again after it is saved, and exits on Ctrl-C", async () => {
  save("request.echo");
  const watch = spawnGlomers(directory.path, [
    "test",
    "-w",
    "echo",
    "--module",
    "server.mjs",
    "--seed",
    "7",
    "--watch",
  ]);
  onTestFinished(() => watch.kill("SIGKILL"));
  await watch.waitForOutput(describeWait(["."]));
  save("'something else'");
  await watch.waitForOutput("INVALID  ");
  await watch.waitForOutput(toPattern("INVALID", describeWait(["."])));
  watch.kill("SIGINT");
  const { code, out } = await watch.finished;
  expect(code).toBe(130);
  expect(readdirSync(join(directory.path, "store/echo")).filter((name) => name !== "latest")).toHaveLength(1);
  expect(out).toContain("--rate 50 --time-limit 3 --recovery 2 --seed 7");
});
