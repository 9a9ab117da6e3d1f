/** End-to-end tests of a bundled executable in a child process. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { type Bundle, bundle } from "./bundle.ts";
import { type Child, start } from "./child.ts";

// Processes start slowly on a machine that is busy with other packages' tests.
vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

let bin: Bundle;
beforeAll(async () => {
  bin = await bundle("test/nodes/misbehaving-node.ts");
});
afterAll(() => bin.remove());

const init = { type: "init", node_id: "n0", node_ids: ["n0"], msg_id: 1 };

/** Starts a node and initialises it. */
async function startInitialised(
  args: readonly string[] = [],
  env: Record<string, string> = {},
): Promise<Child> {
  const node = start(bin.path, args, env);
  node.send(init);
  expect(await node.receive()).toEqual({ type: "init_ok", in_reply_to: 1 });
  return node;
}

/** Asserts that a node still replies and then exits cleanly. Returns its stderr. */
async function expectHealthy(node: Child): Promise<string> {
  node.send({ type: "echo", echo: "still here", msg_id: 99 });
  expect(await node.receive()).toEqual({ type: "echo_ok", echo: "still here", in_reply_to: 99 });
  const { code, stderr, stdout } = await node.end();
  expect(stdout).toEqual([]);
  expect(code).toBe(0);
  return stderr;
}

describe("lines", () => {
  test("of 10 MB are read and written intact", async () => {
    const node = await startInitialised();
    const echo = "🐢".repeat(2_500_000);
    node.send({ type: "echo", echo, msg_id: 2 });
    const reply = await node.receive();
    // Compare with `===`, so that a failure does not print a 10 MB diff.
    expect(reply.echo === echo).toBe(true);
    expect(await expectHealthy(node)).toBe("");
  });

  test("may end in CRLF, be blank, or lack the final newline", async () => {
    const node = await startInitialised();
    node.write('\n\r\n{"src":"c1","dest":"n0","body":{"type":"echo","echo":1,"msg_id":2}}\r\n');
    node.write('{"src":"c1","dest":"n0","body":{"type":"echo","echo":2,"msg_id":3}}');
    const { code, stdout, stderr } = await node.end();
    expect(stdout).toEqual([
      '{"src":"n0","dest":"c1","body":{"type":"echo_ok","echo":1,"in_reply_to":2}}',
      '{"src":"n0","dest":"c1","body":{"type":"echo_ok","echo":2,"in_reply_to":3}}',
    ]);
    expect([code, stderr]).toEqual([0, ""]);
  });

  test("of invalid JSON are logged, truncated, and ignored", async () => {
    const node = await startInitialised();
    node.write("hello?\n");
    node.write(`{"src":"${"x".repeat(1000)}\n`);
    node.write('"no message"\n');
    const stderr = await expectHealthy(node);
    expect(stderr).toMatch(/WARN {2}Ignored a line that is not JSON: hello\? \(.*\)\n/);
    expect(stderr).toMatch(/not JSON: \{"src":"x{192}… \(1008 characters\)/);
    expect(stderr).toMatch(/WARN {2}Ignored a malformed message: it must be an object\.\n/);
  });

  test("nested a million levels deep get a reply and do not crash the node", async () => {
    const node = await startInitialised();
    const deep = "[".repeat(1_000_000) + "]".repeat(1_000_000);
    node.write(`{"src":"c1","dest":"n0","body":{"type":"echo","echo":${deep},"msg_id":2}}\n`);
    expect((await node.receive()).in_reply_to).toBe(2);
    await expectHealthy(node);
  });

  test("in a burst of 20,000 all get replies, in order", async () => {
    const node = await startInitialised();
    const count = 20_000;
    const ids = Array.from({ length: count }, (_, index) => index + 2);
    node.write(
      ids
        .map((id) => `{"src":"c1","dest":"n0","body":{"type":"echo","echo":${id},"msg_id":${id}}}\n`)
        .join(""),
    );
    const { code, stdout } = await node.end();
    expect(code).toBe(0);
    expect(stdout.map((line) => JSON.parse(line).body.in_reply_to)).toEqual(ids);
  });
});

describe("closing", () => {
  test("stdin lets pending requests finish", async () => {
    const node = await startInitialised();
    node.send({ type: "later", ms: 50, msg_id: 2 });
    const { code, stdout } = await node.end();
    expect(stdout).toEqual(['{"src":"n0","dest":"c1","body":{"type":"later_ok","in_reply_to":2}}']);
    expect(code).toBe(0);
  });

  test("stdin before any message exits with 0", async () => {
    expect(await start(bin.path).end()).toEqual({ code: 0, stderr: "", stdout: [] });
  });

  test("stdout logs an error and exits with 1", async () => {
    const node = await startInitialised();
    node.process.stdout.destroy();
    node.send({ type: "echo", echo: 1, msg_id: 2 });
    const { code, stderr } = await node.ended;
    expect(code).toBe(1);
    expect(stderr).toMatch(/^\S+ ERROR stdout failed: .*EPIPE.*; stopping the node\.\n$/);
  });

  test("stderr does not stop the node", async () => {
    const node = await startInitialised();
    node.process.stderr.destroy();
    node.write("hello?\n");
    await expectHealthy(node);
  });
});

describe("an uncaught error is logged, and the node keeps running", () => {
  test.each([
    ["uncaught", "thrown outside a handler"],
    ["unhandled", "rejected outside a handler"],
  ])("%s", async (type, text) => {
    const node = await startInitialised();
    node.send({ type, msg_id: 2 });
    expect(await node.receive()).toEqual({ type: `${type}_ok`, in_reply_to: 2 });
    expect(await expectHealthy(node)).toMatch(
      `ERROR Uncaught exception; the node keeps running: Error: ${text}`,
    );
  });
});

describe("options", () => {
  test("--help prints the options, --version the version", async () => {
    const help = await start(bin.path, ["--help"]).ended;
    expect(help.code).toBe(0);
    expect(help.stdout).toContain(
      "  --fail-setup                       Throw during setup. Default false, or $FAIL_SETUP.",
    );
    expect(help.stdout.join("\n")).toContain("--log-level debug|info|warn|error");
    expect(await start(bin.path, ["--version"]).ended).toEqual({ code: 0, stderr: "", stdout: ["1.2.3"] });
  });

  test.each(["--help", "--version"])(
    "%s with a closed stdout exits with 1 and a one-line error",
    async (flag) => {
      const node = start(bin.path, [flag]);
      node.process.stdout.destroy();
      const { code, stderr } = await node.ended;
      expect(stderr).toMatch(/^misbehaving-node: stdout failed: .*EPIPE.*\n$/);
      expect(code).toBe(1);
    },
  );

  test("an invalid option exits with 2 even if stderr is closed", async () => {
    const node = start(bin.path, ["--nonsense"]);
    node.process.stderr.destroy();
    expect((await node.ended).code).toBe(2);
  });

  test("--log-level and LOG_LEVEL set the log level, and the flag wins", async () => {
    const stray = { type: "echo_ok", in_reply_to: 5 };
    for (const [args, env, isLogged] of [
      [[], {}, false],
      [["--log-level", "debug"], {}, true],
      [[], { LOG_LEVEL: "debug" }, true],
      [[], { LOG_LEVEL: "TRACE" }, true],
      [["--log-level=info"], { LOG_LEVEL: "debug" }, false],
    ] as const) {
      const node = await startInitialised(args, env);
      node.send(stray);
      expect(
        (await expectHealthy(node)).includes("DEBUG Ignored a reply from c1: no RPC with msg_id 5"),
      ).toBe(isLogged);
    }
  });

  test("an invalid flag is named, with exit code 2", async () => {
    expect(await start(bin.path, ["--nonsense"]).ended).toEqual({
      code: 2,
      stderr: "misbehaving-node: Unknown option '--nonsense'; see misbehaving-node --help\n",
      stdout: [],
    });
    expect(await start(bin.path, ["--log-level", "loud"]).ended).toEqual({
      code: 2,
      stderr:
        'misbehaving-node: --log-level must be one of debug, info, warn, error, not "loud"; see misbehaving-node --help\n',
      stdout: [],
    });
  });

  test("an invalid GLOMERS_CLIENT_TIMEOUT_MS is named, with exit code 2", async () => {
    const { code, stderr } = await start(bin.path, [], { GLOMERS_CLIENT_TIMEOUT_MS: "20s" }).ended;
    expect(code).toBe(2);
    expect(stderr).toContain('GLOMERS_CLIENT_TIMEOUT_MS must be a number above 0, not "20s"');
  });

  test("a LOG_LEVEL in another program's spelling is accepted without a warning", async () => {
    const node = await startInitialised([], { LOG_LEVEL: "INFO" });
    expect(await expectHealthy(node)).toBe("");
  });

  test.each([
    [{ LOG_LEVEL: "loud" }, /^\S+ WARN {2}LOG_LEVEL must be .*, not "loud"; using the default, "info"\.\n$/],
    [{ FAIL_SETUP: "dev", LOG_LEVEL: "error" }, /^\S+ WARN {2}FAIL_SETUP must be .*default, false\.\n$/],
  ])("with the invalid variable of %j, the node warns once and runs", async (env, warning) => {
    const node = await startInitialised([], env);
    expect(await expectHealthy(node)).toMatch(warning);
  });

  test("a variable that sets an option is logged, whatever the log level", async () => {
    const node = await startInitialised([], { FAIL_SETUP: "0", LOG_LEVEL: "error" });
    const line = /^\S+ INFO {2}The environment variable FAIL_SETUP sets --fail-setup to false\.\n$/;
    expect(await expectHealthy(node)).toMatch(line);
  });

  test("a failed setup exits with 1 and the reason, even if it started a timer", async () => {
    const { code, stderr } = await start(bin.path, ["--fail-setup"]).ended;
    expect(code).toBe(1);
    expect(stderr).toMatch(
      /^misbehaving-node: the node could not be started: Error: setup failed on purpose\n/,
    );
  });
});

test("an async setup exits with 1, and the reason follows the program's name", async () => {
  const asyncBin = await bundle("test/nodes/async-node.ts");
  onTestFinished(() => asyncBin.remove());
  const { code, stderr } = await start(asyncBin.path).end();
  expect(stderr).toMatch(/^async-node: the node could not be started: TypeError: .* must not be async/);
  expect(code).toBe(1);
});

describe.each([
  ["runServer", "test/nodes/echo-node.ts"],
  ["runNode in JavaScript", "test/nodes/untyped-node.ts"],
])("a program that gives %s no name, version or description", (_caller, entry) => {
  let echoBin: Bundle;
  beforeAll(async () => {
    echoBin = await bundle(entry);
  });
  afterAll(() => echoBin.remove());

  test("serves requests", async () => {
    const node = start(echoBin.path);
    node.send(init);
    expect(await node.receive()).toEqual({ type: "init_ok", in_reply_to: 1 });
    expect(await expectHealthy(node)).toBe("");
  });

  test("is named after its file in --help", async () => {
    const { stdout } = await start(echoBin.path, ["--help"]).ended;
    expect(stdout.slice(0, 4)).toEqual([
      "node.mjs (no version)",
      "A Maelstrom node.",
      "",
      "Usage: node.mjs [options]",
    ]);
  });
});
