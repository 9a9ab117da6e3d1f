import { setImmediate } from "node:timers/promises";
import { runInNewContext } from "node:vm";
import { Recorder } from "@gossip-glomers/host/record/recorder";
import { expect, it } from "vitest";
import { createHooks, HOOKS_GLOBAL } from "./hooks.ts";
import { instrumentScript } from "./instrument.ts";
import { ScriptRecorder } from "./script-recorder.ts";

const MESSAGE_COUNT = 3;

const NO_STACK = { listStack: () => [] };

const locate = (line: number) => ({ file: "a.js", line, isDependency: false });

/** Sends a program one message per second. Returns the source lines that delayed the last message. */
async function listStalledLines(source: readonly string[]): Promise<(string | undefined)[]> {
  let now = 0;
  const recorder = new Recorder();
  const process = recorder.addProcess(
    { node: "n0", now: () => now },
    (log) => new ScriptRecorder(log, NO_STACK),
  );
  let deliver = (_id: number): void => {};
  const decode = (id: number): number => {
    process.noteDecoded({ id, body: {} });
    return id;
  };
  runInNewContext(instrumentScript(source.join("\n"), locate), {
    [HOOKS_GLOBAL]: createHooks(() => process),
    decode,
    never: new Promise(() => {}),
    read: () =>
      new Promise((resolve) => {
        deliver = resolve;
      }),
    listen: (listener: typeof deliver) => {
      deliver = listener;
    },
  });
  for (let id = 1; id <= MESSAGE_COUNT; id++) {
    now = id * 1e9;
    process.noteInput(id);
    process.beginTurn();
    deliver(id);
    await setImmediate();
  }
  const wait = { node: "n0", from: now, to: now + 5e9 };
  const lines = recorder.select({ messages: new Set(), visits: [], wait }).flatMap(({ lines }) => lines);
  const stalled = lines.filter(({ facts }) => facts.some(({ kind }) => kind === "stalled"));
  return stalled.map(({ line }) => source[line - 1]);
}

const HANDLER = "async function handle(id) { if (id === 2) await never; }";

function createLoop(call: string): string[] {
  return [
    HANDLER,
    "(async () => { for (;;) {",
    "const line = await read();",
    "const id = decode(line);",
    call,
    "} })();",
  ];
}

it("names the await at which a loop over stdin keeps input waiting", async () => {
  expect(await listStalledLines(createLoop("await handle(id);"))).toEqual(["await handle(id);"]);
});

it("names no line of a loop that only waits for input", async () => {
  expect(await listStalledLines(createLoop("handle(id);"))).toEqual([]);
});

it("names no line of a listener, even if it skips a message", async () => {
  const listener = [
    "listen(async (line) => {",
    "if (line === 3) return;",
    "const id = decode(line);",
    "await handle(id);",
    "});",
  ];
  expect(await listStalledLines([HANDLER, ...listener])).toEqual([]);
});
