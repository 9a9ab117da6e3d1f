/** A failure is announced before the reruns that explain it, and an interruption of those does not lose it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import * as sourceLines from "@gossip-glomers/runner/explain/source-lines";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, onTestFinished, test, vi } from "vitest";
import { SEEKING_CAUSE, SHRINKING } from "../../src/print/progress.ts";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { Interruption } from "../../src/terminal/interruption.ts";
import { fixture, glomers, glomersWithInterruption, spawnGlomers } from "../utils/glomers.ts";

/** Loses a value if its gossip is dropped. If the gossip arrives, as in a rerun without faults, it hangs. */
const HANGS_WITHOUT_FAULTS = `import { createInterface } from "node:readline";
const messages = [];
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const send = (to, fields) => console.log(JSON.stringify({ src: dest, dest: to, body: fields }));
  while (body.type === "gossip");
  if (body.type === "broadcast") {
    messages.push(body.message);
    send("n1", { type: "gossip" });
  }
  send(src, { type: body.type + "_ok", in_reply_to: body.msg_id, ...(body.type === "read" && { messages }) });
});`;

const SCRIPT = ["--node-count", "2", "--at", "0-2s cut n0", "--at", "1s n0 broadcast 7", "--seed", "1"];
const SEND_ONCE = ["-w", "broadcast", "--module", fixture("send-once.mjs")];

test("a pipe gets the verdict of `test` during a rerun, and Ctrl-C then still gives the report", async () => {
  const folder = createProject({ "node.mjs": HANGS_WITHOUT_FAULTS });
  const running = spawnGlomers(folder, ["test", "-w", "broadcast", "--module", "node.mjs", ...SCRIPT]);
  onTestFinished(() => void running.kill("SIGKILL"));
  expect(await running.waitForOutput(SEEKING_CAUSE)).toMatch(/^✗ [^\n]*\n$/);
  running.kill("SIGINT");
  const { code, out } = await running.finished;
  expect(out).toMatch(/^INVALID /m);
  expect(code).toBe(exitCode.interrupted);
  expect(existsSync(join(folder, "store/latest/results.edn"))).toBe(true);
});

test.each([
  ["test", SCRIPT],
  ["sweep", ["--seeds", "20", "--jobs", "1"]],
])("`%s --json` reports a failure whose rerun for source lines is interrupted", async (command, flags) => {
  const interruption = new Interruption(() => {});
  const { withSourceLines } = sourceLines;
  const spy = vi.spyOn(sourceLines, "withSourceLines").mockImplementation((...args) => {
    interruption.interrupt({ code: exitCode.interrupted, reason: "interrupted" });
    return withSourceLines(...args);
  });
  onTestFinished(() => spy.mockRestore());
  const args = [command, ...SEND_ONCE, ...flags, "--json"];
  const { code, out } = await glomersWithInterruption(interruption, createProject({}), ...args);
  expect(JSON.parse(out)).toMatchObject({ verdict: "failed" });
  expect(code).toBe(exitCode.interrupted);
});

test("`shrink` says that the run fails before it shrinks it", async () => {
  const folder = createProject({});
  await glomers(folder, "test", ...SEND_ONCE, ...SCRIPT);
  const { out } = await glomers(folder, "shrink", "store/latest");
  expect(out.split("\n")[0]).toMatch(new RegExp(`^✗ .*${SHRINKING}$`));
});
