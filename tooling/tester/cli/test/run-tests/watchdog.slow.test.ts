import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, onTestFinished, test } from "vitest";

const module = JSON.stringify(new URL("./watchdog.fixture.ts", import.meta.url).href);

function start(code: string) {
  const text = `import { watchRun } from ${module}; ${code}`;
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

test("the watchdog does not keep a finished process alive", async () => {
  const child = start("watchRun(1)();");
  expect(await once(child, "exit")).toEqual([0, null]);
});
