import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, onTestFailed, onTestFinished, test } from "vitest";
import { isAlive } from "../../test/glomers.ts";

const module = JSON.stringify(new URL("./watchdog.ts", import.meta.url).href);

function start(code: string) {
  const text = `import { releaseSignalsDuringStalls, watchRun } from ${module}; ${code}`;
  const child = spawn(process.execPath, ["--input-type=module", "-e", text], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  onTestFinished(() => {
    child.kill("SIGKILL");
  });
  return child;
}

test("a blocked event loop is reported with the seed and a kill command", async () => {
  const child = start("watchRun(7, 100); setImmediate(() => { for (;;); });");
  const [message] = await once(child.stderr, "data");
  expect(String(message)).toMatch(/^glomers: no progress for 0\.1 s, with seed 7\. /);
  expect(String(message)).toContain(`kill -9 ${child.pid}\n`);
});

test("Ctrl-C ends a process whose event loop is blocked", async () => {
  const child = start(`
    process.on("SIGINT", () => {});
    releaseSignalsDuringStalls({ releaseSignals: () => process.removeAllListeners("SIGINT") });
    watchRun(7, 100);
    setImmediate(() => { for (;;); });`);
  await once(child.stderr, "data");
  const presses = setInterval(() => child.kill("SIGINT"), 50);
  onTestFinished(() => clearInterval(presses));
  expect(await once(child, "exit")).toEqual([null, "SIGINT"]);
});

test("the watchdog does not keep a finished process alive", async () => {
  const child = start("watchRun(1)();");
  expect(await once(child, "exit")).toEqual([0, null]);
});

test("a blocked child is killed once its parent has exited", async () => {
  const code = "watchRun(7, 100); process.send(process.pid); setImmediate(() => { for (;;); });";
  const stuck = `import { watchRun } from ${module}; ${code}`;
  const parent = start(`
    const { spawn } = await import("node:child_process");
    const stdio = ["ignore", "ignore", "ignore", "ipc"];
    const child = spawn(process.execPath, ["--input-type=module", "-e", ${JSON.stringify(stuck)}], { stdio });
    child.once("message", (pid) => { console.error(pid); process.exit(); });`);
  const [pid] = await once(parent.stderr, "data");
  onTestFailed(() => {
    process.kill(Number(pid), "SIGKILL");
  });
  await expect.poll(() => isAlive(Number(pid))).toBe(false);
});
