import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { expect, test, vi } from "vitest";
import { StdioRuntime } from "./stdio-runtime.ts";

const runtime = new StdioRuntime({ message: () => {}, log: () => {} });

test("a negative delay fires without a warning from Node", async () => {
  const warnings: string[] = [];
  const note = ({ name }: Error): number => warnings.push(name);
  process.on("warning", note);
  await new Promise<void>((resolve) => runtime.setTimer(-0.3, resolve));
  // Warnings are emitted on a later tick.
  await new Promise(setImmediate);
  process.off("warning", note);
  expect(warnings).toEqual([]);
});

test("a delay beyond setTimeout's maximum does not fire immediately", async () => {
  let fired = false;
  const timer = runtime.setTimer(2 ** 40, () => {
    fired = true;
  });
  await new Promise(setImmediate);
  timer.cancel();
  expect(fired).toBe(false);
});

test("input that arrived before a timer was due is read before the timer fires", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const writer = connect((server.address() as AddressInfo).port, "127.0.0.1");
  const [reader] = (await once(server, "connection")) as [Socket];
  const seen: string[] = [];
  reader.on("data", () => seen.push("reply"));
  await new Promise<void>((resolve) => {
    runtime.setTimer(1, () => {
      seen.push("deadline");
      resolve();
    });
    // The reply reaches the OS immediately, but the process stays busy until after the deadline.
    writer.write("reply");
    for (const end = performance.now() + 5; performance.now() < end;);
  });
  expect(seen).toEqual(["reply", "deadline"]);
  writer.destroy();
  server.close();
});

test("a timer that is due can be cancelled until it calls back", async () => {
  // Fake timers, because two equal real timeouts may fire in different event-loop turns.
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const fired: string[] = [];
  const cancelled = runtime.setTimer(0, () => fired.push("cancelled"));
  runtime.setTimer(0, () => fired.push("kept"));
  vi.runAllTimers();
  vi.useRealTimers();
  cancelled.cancel();
  await new Promise(setImmediate);
  expect(fired).toEqual(["kept"]);
});
