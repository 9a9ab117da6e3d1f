/** A debugger stops in the user's files, and changes nothing about the run. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { SourceMap } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { bin, environment, glomersInChild, readStoredText } from "../utils/glomers.ts";
import { createLibraryProject } from "../utils/simulate-projects.ts";

/** Repeats an ID if it loses its disk, or shares it with another node. It also logs a stack, and crashes once. */
const SERVER = `import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { uniqueIds } from "@gossip-glomers/protocol";
interface Reply {
  readonly id: string;
}
export function server(node) {
  const file = (process.env.GLOMERS_DATA_DIR ?? ".") + "/last.txt";
  node.serve(uniqueIds, {
    generate(): Reply {
      const last = existsSync(file) ? Number(readFileSync(file, "utf8")) + 1 : 1;
      writeFileSync(file, String(last)); // BREAK
      console.error(new Error("a stack").stack, Math.random());
      void Promise.reject(new Error("unhandled"));
      return { id: node.id + "-" + last };
    },
  });
  process.removeAllListeners("unhandledRejection").on("unhandledRejection", (error) => console.error(error.message));
}`;

const TEST = "test -w unique-ids --module server.ts --node-count 2 --time-limit 3 --seed 1".split(" ");
const KILL = ["--at", "1-1.5s kill n0"];

/** Fails if a node's error reaches its listener, or if it loses that listener. */
const SIMULATE = `import { simulate } from "glomers/simulate";
const listener = () => process.exit(3);
process.on("unhandledRejection", listener);
const options = { workload: "unique-ids", nodes: 2, seeds: 2, timeLimit: 3, options: '--at "1-1.5s kill n0"' };
await Promise.all([simulate("server.ts", options), simulate("server.ts", options)]);
if (process.listeners("unhandledRejection").join() !== String(listener)) process.exit(4);`;

/** Lines count from 0. */
function findBreakLine(source: string): number {
  return source.split("\n").findIndex((line) => line.endsWith("// BREAK"));
}

interface Session {
  readonly code: number;
  /** The function and line of each stop at the breakpoint. */
  readonly stops: readonly string[];
  /** The inline source map of `server.ts`, as a URL. */
  readonly mapUrl: string;
}

/** Runs Node under a debugger that knows only the main thread, and sets a breakpoint in `server.ts` by its URL. */
async function debug(folder: string, args: readonly string[], lineNumber: number): Promise<Session> {
  const child = spawn(process.execPath, ["--inspect-brk=127.0.0.1:0", ...args], {
    cwd: folder,
    env: environment,
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  child.stdout.resume();
  const [banner] = await once(child.stderr, "data");
  const socket = new (Reflect.get(globalThis, "WebSocket"))(/ws:\S+/.exec(String(banner))?.[0] ?? "");
  await once(socket, "open");
  const send = (method: string, params = {}): void => socket.send(JSON.stringify({ id: 1, method, params }));
  const url = pathToFileURL(join(folder, "server.ts")).href;
  const stops: string[] = [];
  let mapUrl = "";
  socket.onmessage = ({ data }: { data: string }) => {
    const { method, params } = JSON.parse(data);
    if (method === "Debugger.scriptParsed" && params.url === url) mapUrl = params.sourceMapURL;
    // Node prints its address before it waits, and ignores this command until then.
    if (method === "NodeRuntime.waitingForDebugger") send("Runtime.runIfWaitingForDebugger");
    if (method === "NodeRuntime.waitingForDisconnect") socket.close();
    if (method !== "Debugger.paused") return;
    const [{ functionName, location }] = params.callFrames;
    if (params.hitBreakpoints.length > 0) stops.push(`${functionName}:${location.lineNumber}`);
    send("Debugger.resume");
  };
  send("NodeRuntime.notifyWhenWaitingForDisconnect", { enabled: true });
  send("Debugger.enable");
  send("Debugger.setBreakpointByUrl", { url, lineNumber });
  send("NodeRuntime.enable");
  const [code] = await once(child, "exit");
  return { code, stops, mapUrl };
}

function readRun(folder: string): string[] {
  return ["history.edn", "node-logs/n0.log"].map((file) =>
    readStoredText(join(folder, "store/latest", file)),
  );
}

test("glomers test stops in a module with a disk, and makes the same run as without a debugger", async () => {
  const folder = createLibraryProject({ "server.ts": SERVER });
  await glomersInChild({}, folder, ...TEST, ...KILL);
  const expected = readRun(folder);
  expect(expected[1]).toMatch(/server\.ts:12:.*unhandled/s);

  const line = findBreakLine(SERVER);
  const { code, stops } = await debug(folder, [bin, ...TEST, ...KILL], line);
  expect(new Set(stops)).toEqual(new Set([`generate:${line}`]));
  expect(code).toBe(0);
  expect(readRun(folder)).toEqual(expected);
  expect(existsSync(join(folder, "last.txt"))).toBe(false);
});

test("simulate stops in a module with a disk, and keeps the nodes' errors from the test", {
  tags: "nightly",
}, async () => {
  const folder = createLibraryProject({ "server.ts": SERVER, "check.js": SIMULATE });
  const { code, stops } = await debug(folder, ["check.js"], findBreakLine(SERVER));
  expect(stops).toContain(`generate:${findBreakLine(SERVER)}`);
  expect(code).toBe(0);
  expect(existsSync(join(folder, "last.txt"))).toBe(false);
});

test("a source map leads to the user's line if the compiler has moved it", { tags: "nightly" }, async () => {
  // A namespace needs the TypeScript compiler, which drops the blank lines.
  const source = `namespace Limits { export const ids = 1; }${"\n".repeat(40)}${SERVER}`;
  const folder = createLibraryProject({ "server.ts": source });
  const { mapUrl } = await debug(folder, [bin, ...TEST], 0);
  const map = new SourceMap(JSON.parse(Buffer.from(mapUrl.split(",")[1] ?? "", "base64").toString()));
  const entries = Array.from({ length: 100 }, (_, line) => Object(map.findEntry(line, 0)));
  const entry = entries.find(({ originalLine }) => originalLine === findBreakLine(source));
  expect(entry.originalSource).toBe(pathToFileURL(join(folder, "server.ts")).href);

  // A map counts from the script's first line, whose number is -1.
  const line = entry.generatedLine - 1;
  const { stops } = await debug(folder, [bin, ...TEST], line);
  expect(stops).toContain(`generate:${line}`);
});

test("Ctrl-C ends a node's endless loop, which no watchdog stops under a debugger", async () => {
  const folder = createLibraryProject({
    "loop.js": 'process.stdin.on("data", () => { console.error("looping"); for (;;); });',
  });
  const command = "test -w echo --module loop.js --log-stderr".split(" ");
  const child = spawn(process.execPath, ["--inspect=127.0.0.1:0", bin, ...command], {
    cwd: folder,
    env: environment,
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  for (const output of [child.stdout, child.stderr]) {
    output.on("data", (text) => String(text).includes("looping") && child.kill("SIGINT"));
  }
  expect(await once(child, "exit")).toEqual([null, "SIGINT"]);
});
