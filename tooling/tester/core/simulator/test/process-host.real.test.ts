/** Tests the behaviour that is specific to `ProcessHost`. The shared contract is in `host-compliance.ts`. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmod, mkdtemp, readFile, realpath, rename, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import * as pipes from "../src/host/process/spawn-with-pipes.ts";
import type { HostedNode } from "../src/index.ts";
import { ProcessHost, type ProcessHostOptions, WallClock } from "../src/node.ts";
import { HostHarness, isFault } from "./host-harness.ts";

const PUPPET_NODE = fileURLToPath(new URL("fixtures/puppet-node.mjs", import.meta.url));

const started: HostedNode[] = [];
let directory = "";

beforeEach(async () => {
  directory = await realpath(await mkdtemp(join(tmpdir(), "process-host-")));
});

afterEach(async () => {
  await Promise.all(started.splice(0).map((node) => node.kill()));
  await rm(directory, { recursive: true });
});

function createHarness(options: Partial<ProcessHostOptions> = {}): HostHarness {
  const clock = new WallClock();
  return new HostHarness(clock, new ProcessHost({ clock, bin: PUPPET_NODE, ...options }));
}

async function startNode(options: Partial<ProcessHostOptions> = {}): Promise<HostHarness> {
  const harness = createHarness(options);
  started.push(await harness.startAndInit("n0"));
  return harness;
}

/** Writes an executable script and returns its path. */
async function writeScript(text: string, mode = 0o755): Promise<string> {
  const path = join(directory, "node");
  await writeFile(path, text);
  await chmod(path, mode);
  return path;
}

describe("a node is started", () => {
  test("by its canonical path, without a shell, in the temporary directory", async () => {
    const link = join(directory, "link");
    await symlink(PUPPET_NODE, link);
    const args = ["--rate", "a b", "$HOME", "*"];
    const harness = await startNode({ bin: link, args });
    harness.send("n0", { type: "argv", msg_id: 2 });
    const reply = await harness.waitFor((event) => "from" in event);
    expect(reply).toEqual({
      from: "n0",
      body: expect.objectContaining({ argv: [PUPPET_NODE, ...args], cwd: await realpath(tmpdir()) }),
    });
  });

  test("with the given working directory and environment", async () => {
    const bin = await writeScript('#!/bin/sh\necho "$GREETING from $(pwd)" >&2\ncat\n');
    const harness = createHarness({ bin, cwd: directory, env: { ...process.env, GREETING: "hello" } });
    started.push(await harness.start("n0"));
    expect(await harness.waitFor((event) => "log" in event)).toEqual({
      log: `n0: hello from ${directory}`,
    });
  });

  test.runIf(process.platform === "linux")("with pipes, of which we keep none open afterwards", async () => {
    const bin = await writeScript("#!/bin/sh\necho $(readlink /proc/$$/fd/[012]) >&2\ncat\n");
    const harness = createHarness({ bin });
    const node = await harness.start("n0");
    started.push(node);
    const line = JSON.stringify(await harness.waitFor((event) => "log" in event));
    const pipes = line.match(/pipe:\[\d+\]/g) ?? [];
    expect(new Set(pipes).size).toBe(3);
    await node.kill();
    const listOwnFiles = () =>
      spawnSync("ls", ["-l", `/proc/${process.pid}/fd`], { encoding: "utf8" }).stdout;
    await expect.poll(() => pipes.filter((pipe) => listOwnFiles().includes(pipe))).toEqual([]);
  });

  test("and receives one message per line, with the keys in Maelstrom's order", async () => {
    const bin = await writeScript("#!/bin/sh\nexec cat >&2\n");
    const harness = createHarness({ bin });
    started.push(await harness.start("n0"));
    harness.send("n0", { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0"] });
    expect(await harness.waitFor((event) => "log" in event)).toEqual({
      log: 'n0: {"id":0,"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}',
    });
  });
});

describe("a failed start names its cause when", () => {
  async function getStartError(options: Partial<ProcessHostOptions>): Promise<string> {
    const harness = createHarness(options);
    const error: unknown = await harness.start("n0").then(
      (node) => started.push(node),
      (thrown: unknown) => thrown,
    );
    expect(harness.network.isAttached("n0")).toBe(false);
    return String(error);
  }

  test("the program is missing", async () => {
    const bin = join(directory, "nothing");
    expect(await getStartError({ bin })).toBe(
      `Error: cannot start ${bin}: it does not exist (ENOENT); check the path, or build it first`,
    );
  });

  test("it is a directory", async () => {
    expect(await getStartError({ bin: directory })).toMatch(/it is a directory; use the program inside it$/);
  });

  test("it is a pipe", async () => {
    const bin = join(directory, "pipe");
    spawnSync("mkfifo", ["-m", "755", bin]);
    expect(await getStartError({ bin })).toMatch(/it is a pipe, socket or device; name a program$/);
  });

  test("it is not executable", async () => {
    const bin = await writeScript("#!/bin/sh\n", 0o644);
    expect(await getStartError({ bin })).toMatch(`it is not executable; run: chmod +x ${bin}`);
  });

  test("its interpreter is missing", async () => {
    const bin = await writeScript("#!/opt/no-such/python3 -u\n");
    expect(await getStartError({ bin })).toMatch(
      "names an interpreter that does not exist: #!/opt/no-such/python3 -u; install it or change that line",
    );
  });

  test("its shebang line ends with CRLF", async () => {
    const bin = await writeScript("#!/usr/bin/env node\r\nprocess.stdin.resume()\r\n");
    expect(await getStartError({ bin })).toMatch(
      /has a Windows line ending \(CRLF\).*save it with Unix line endings/,
    );
  });

  test("it has CRLF line endings, which the suggested command removes", async () => {
    const bin = join(directory, "my node's script");
    await rename(await writeScript("#!/bin/sh\r\nread answer\r\n"), bin);
    const [, command = ""] = (await getStartError({ bin })).split("for example: ");
    spawnSync("/bin/sh", ["-c", command]);
    expect(await readFile(bin, "utf8")).toBe("#!/bin/sh\nread answer\n");
  });

  test("it is empty", async () => {
    expect(await getStartError({ bin: await writeScript("") })).toMatch(/it is empty; build it again$/);
  });

  test("its working directory is missing", async () => {
    const cwd = join(directory, "nothing");
    expect(await getStartError({ cwd })).toMatch(`its working directory ${cwd} does not exist; create it`);
  });

  test("its arguments exceed the system's limit", async () => {
    expect(await getStartError({ args: ["x".repeat(4_000_000)] })).toMatch(
      /the system refuses \(E2BIG\); check its arguments/,
    );
  });
});

test("a script without a shebang line runs even if the system refuses it, as macOS does", async () => {
  const refusal = Object.assign(new Error("spawn ENOEXEC"), { errno: -8, code: "ENOEXEC" });
  vi.spyOn(pipes, "spawnWithPipes").mockRejectedValueOnce(refusal);
  await startNode({ bin: await writeScript('exec "$@"\n'), args: [process.execPath, PUPPET_NODE] });
  expect(started[0]?.programWarning).toContain("no shebang line");
});

describe("the program warning", () => {
  async function getWarning(text: string): Promise<string | undefined> {
    const node = await createHarness({ bin: await writeScript(text) }).start("n0");
    started.push(node);
    return node.programWarning;
  }

  test("is set for a script without a shebang line", async () => {
    expect(await getWarning("read line\n")).toMatch(
      /node has no shebang line, so it runs with \/bin\/sh, as on Maelstrom\. Start it with a line such as/,
    );
  });

  test("is set for a shebang line behind a byte order mark", async () => {
    expect(await getWarning("\ufeff#!/bin/sh\nread line\n")).toMatch(/starts with a byte order mark/);
  });

  test("is set for a jar", async () => {
    const jar = `${await writeScript("PK\u0003\u0004")}.jar`;
    await rename(jar.replace(/\.jar$/, ""), jar);
    const node = await createHarness({ bin: jar }).start("n0");
    started.push(node);
    expect(node.programWarning).toMatch(/is a Java archive, not a program; .*exec java -jar .* "\$@"\.$/);
  });

  test("is absent for a script with a shebang line, and for a binary", async () => {
    expect(await getWarning("#!/bin/sh\nread line\n")).toBeUndefined();
    const binary = await createHarness({ bin: process.execPath }).start("n1");
    started.push(binary);
    expect(binary.programWarning).toBeUndefined();
  });
});

describe("output", () => {
  const message = JSON.stringify({ src: "n0", dest: "c0", body: { type: "hello" } });

  async function print(text: string, options: Partial<ProcessHostOptions> = {}): Promise<HostHarness> {
    const harness = await startNode(options);
    harness.send("n0", { type: "print", text });
    await harness.roundTrip("n0");
    return harness;
  }

  test.each([
    ["truncated JSON", '{"src":"n0","dest":"c0","bo', "not-json"],
    ["a debug line", "got here", "not-json"],
    ["an empty line", "", "not-json"],
    ["null", "null", "malformed-message"],
    ["an extra key", '{"src":"n0","dest":"c0","body":{},"time":1}', "malformed-message"],
    ["a body that is a string", '{"src":"n0","dest":"c0","body":"hello"}', "malformed-message"],
    ["a numeric dest", '{"src":"n0","dest":0,"body":{}}', "malformed-message"],
    ["an unknown dest", '{"src":"n0","dest":"n9","body":{}}', "unknown-address"],
    ["an unknown source", '{"src":"n9","dest":"c0","body":{}}', "unknown-address"],
  ])("%s is a fault that quotes the line, and reading continues", async (_, line, fault) => {
    const harness = await print(`${line}\n`);
    expect(harness.faults).toEqual([expect.objectContaining({ fault, line })]);
  });

  test("a message without a body has an empty one", async () => {
    const harness = await print('{"src":"n0","dest":"c0"}\n');
    expect(harness.events[0]).toEqual({ from: "n0", body: {} });
  });

  test("the second message on a line is reported as lost, without muting the node", async () => {
    const harness = await print(`${message} ${message}\n`, { muteOnFault: true });
    expect(harness.events.slice(0, 2)).toEqual([
      { fault: { fault: "trailing-text", line: `${message} ${message}`, text: message } },
      { from: "n0", body: { type: "hello" } },
    ]);
  });

  test.each([
    ["text", "x"],
    ["a printed Python dict", "{'src': '"],
  ])(
    "an overlong line of %s is the same fault as a short one, and the next line is read",
    async (_, start) => {
      const harness = await print(`${start}${"x".repeat(10_000)}\n${message}\n`, { maxLineLength: 4000 });
      expect(harness.faults).toEqual([
        {
          fault: "not-json",
          line: expect.stringMatching(/x{3990,}… \(truncated\)$/),
          reason: "it has more than 4000 characters, and does not begin like a JSON message",
        },
      ]);
      expect(harness.events[1]).toEqual({ from: "n0", body: { type: "hello" } });
    },
  );

  test("an overlong message is named as such, is not delivered, and does not mute the node", async () => {
    const overlong = JSON.stringify({ src: "n0", dest: "c0", body: { text: "x".repeat(10_000) } });
    const harness = await print(`${overlong}\n${message}\n`, { maxLineLength: 4000, muteOnFault: true });
    expect(harness.events.slice(0, 2)).toEqual([
      {
        fault: {
          fault: "flood",
          stream: "stdout",
          line: expect.stringMatching(/^\{"src":"n0"/),
          reason: "an overlong message (more than 4000 characters, not delivered)",
        },
      },
      { from: "n0", body: { type: "hello" } },
    ]);
  });

  test("an overlong line on stderr is only a flood", async () => {
    const harness = await startNode({ maxLineLength: 4000 });
    harness.send("n0", { type: "log", line: "x".repeat(10_000) });
    await harness.waitFor(isFault("flood"));
    expect(harness.faults).toMatchObject([
      { stream: "stderr", reason: "a line of more than 4000 characters" },
    ]);
  });

  test("a flood is reported once, and no line is lost", async () => {
    const line = JSON.stringify({ src: "n0", dest: "c0", body: {} });
    const harness = await startNode({ rateLimit: { linesPerSecond: 100, bytesPerSecond: 2 ** 30 } });
    harness.send("n0", { type: "flood", line, count: 1000 });
    await harness.roundTrip("n0");
    expect(harness.faults).toEqual([
      {
        fault: "flood",
        stream: "stdout",
        line: expect.any(String),
        reason: "more than 100 lines in a second",
      },
    ]);
    expect(harness.events.filter((event) => "from" in event)).toHaveLength(1001);
  });
});

describe("the end of a node", () => {
  test("an exit is reported with its code and the last lines of both streams", async () => {
    const harness = await startNode();
    harness.send("n0", { type: "echo", msg_id: 2, value: "last" });
    harness.send("n0", { type: "die", code: 3 });
    await harness.waitFor(isFault("exited"));
    expect(harness.events.at(-1)).toEqual({
      fault: {
        fault: "exited",
        code: 3,
        signal: null,
        stdout: [
          '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}',
          '{"src":"n0","dest":"c0","body":{"type":"echo_ok","value":"last","in_reply_to":2}}',
        ],
        stderr: ["about to die"],
      },
    });
    // As in Maelstrom, a dead node keeps its address, and messages to it vanish.
    harness.send("n0", { type: "echo", msg_id: 3, value: "anybody?" });
    expect(harness.network.isAttached("n0")).toBe(true);
  });

  test("an exit with code 0 is reported once, even if the node is killed afterwards", async () => {
    const harness = createHarness();
    const node = await harness.startAndInit("n0");
    harness.send("n0", { type: "die", code: 0 });
    await harness.waitFor(isFault("exited"));
    await node.kill();
    expect(harness.faults).toEqual([expect.objectContaining({ fault: "exited", code: 0 })]);
  });

  test("death by a signal that the host did not send is reported", async () => {
    const bin = await writeScript("#!/bin/sh\nkill -SEGV $$\n");
    const harness = createHarness({ bin });
    started.push(await harness.start("n0"));
    expect(await harness.waitFor(isFault("exited"))).toEqual({
      fault: { fault: "exited", code: null, signal: "SIGSEGV", stdout: [], stderr: [] },
    });
  });

  test("an exit includes at most the last 32 lines", async () => {
    const bin = await writeScript(
      "#!/bin/sh\ni=0\nwhile [ $i -lt 50 ]; do echo line $i >&2; i=$((i+1)); done\n",
    );
    const harness = createHarness({ bin });
    started.push(await harness.start("n0"));
    expect(await harness.waitFor(isFault("exited"))).toEqual({
      fault: expect.objectContaining({ stderr: Array.from({ length: 32 }, (_, i) => `line ${i + 18}`) }),
    });
  });

  test("killing a node kills its children", async () => {
    const harness = createHarness();
    const node = await harness.startAndInit("n0");
    harness.send("n0", { type: "spawn_child", msg_id: 2 });
    const reply = await harness.waitFor((event) => "from" in event);
    const pid = "from" in reply ? Number(JSON.parse(JSON.stringify(reply.body)).pid) : 0;
    expect(isAlive(pid)).toBe(true);
    await node.kill();
    expect(isAlive(pid)).toBe(false);
    expect(harness.faults).toEqual([]);
  });

  test("a node's children are killed when it exits", async () => {
    const bin = await writeScript("#!/bin/sh\nsleep 1000 &\necho $! >&2\n");
    const harness = createHarness({ bin });
    started.push(await harness.start("n0"));
    const fault = await harness.waitFor(isFault("exited"));
    const pid = "fault" in fault && fault.fault.fault === "exited" ? Number(fault.fault.stderr[0]) : 0;
    expect(pid).toBeGreaterThan(0);
    expect(isAlive(pid)).toBe(false);
  });

  test("a node that never reads its stdin can be killed without a write error", async () => {
    const bin = await writeScript("#!/bin/sh\nexec sleep 1000\n");
    const harness = createHarness({ bin });
    const node = await harness.start("n0");
    for (let i = 0; i < 20; i++) harness.send("n0", { type: "echo", msg_id: i, value: "x".repeat(100_000) });
    await harness.clock.run(
      new Promise<void>((resolve) => harness.clock.schedule(harness.clock.now() + 1, resolve)),
    );
    await node.kill();
    expect(harness.events).toEqual([]);
  });
});

describe("when the simulator's own process ends", () => {
  const parentScript = fileURLToPath(new URL("fixtures/parent-process.mjs", import.meta.url));

  test.each([
    ["normally", "exit"],
    ["by an uncaught error", "throw"],
    ["by a signal whose handler calls reapNodes", "signal"],
  ])("%s, no node is left", async (_, ending) => {
    const child = spawn(process.execPath, [parentScript, PUPPET_NODE, ending], {
      stdio: ["ignore", "pipe", "ignore"],
    });
    const [line] = await once(child.stdout, "data");
    const pid = Number(String(line));
    if (ending === "signal") child.kill("SIGTERM");
    await once(child, "exit");
    expect(pid).toBeGreaterThan(0);
    // The parent has sent SIGKILL, but is no longer there to wait for it to take effect.
    await expect.poll(() => isAlive(pid)).toBe(false);
  });
});

/** Whether a process exists and is not a zombie. */
function isAlive(pid: number): boolean {
  const { stdout } = spawnSync("ps", ["-o", "stat=", "-p", String(pid)], { encoding: "utf8" });
  return stdout.trim() !== "" && !stdout.trim().startsWith("Z");
}

test("the trace keeps one copy of a body that a node sends over and over", async () => {
  const message = { src: "n0", dest: "c0", body: { state: "x".repeat(2 ** 22) } };
  await writeFile(join(directory, "line"), `${JSON.stringify(message)}\n`);
  const bin = await writeScript(`#!/bin/sh\n${"cat line\n".repeat(18)}cat\n`);
  const harness = createHarness({ bin, cwd: directory });
  started.push(await harness.start("n0"));
  await harness.waitFor(() => harness.events.filter((event) => "from" in event).length === 18);
  const bodies = harness.trace.filter((event) => event.kind === "send").map(({ body }) => body);
  expect(bodies).toHaveLength(18);
  expect(bodies.at(-1) === bodies.at(-2)).toBe(true);
});
