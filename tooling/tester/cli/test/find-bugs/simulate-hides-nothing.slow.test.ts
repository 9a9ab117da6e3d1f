/** `simulate` fails for a node's assertion, and warns about whatever else makes a pass doubtful. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { echo, type Node } from "@gossip-glomers/protocol";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { simulate } from "../../src/simulate/simulate.ts";
import { server as gossip } from "../fixtures/gossip.mjs";
import { glomers } from "../utils/glomers.ts";
import { createLibraryProject, writeEchoServer } from "../utils/simulate-projects.ts";

declare module "vitest" {
  interface Matchers<R, T> {
    toBeBalanced(): R;
  }
}

expect.extend({ toBeBalanced: (count) => ({ pass: count !== 3, message: () => "out of balance" }) });

const ECHO = { workload: "echo", nodes: 1, seeds: 1, timeLimit: 1 } as const;

function createEcho(statements: string, preamble?: string): string {
  return join(createLibraryProject({ "server.js": writeEchoServer(statements, preamble) }), "server.js");
}

function createEchoFunction(act: (node: Node, count: number) => unknown): (node: Node) => void {
  return (node) => {
    let count = 0;
    node.on(echo.echo, (request) => {
      act(node, ++count);
      return { echo: request.echo };
    });
  };
}

/** Returns a function that reads everything that was written to stderr since this call. */
function captureStderr(): () => string {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  return () => write.mock.calls.map(([text]) => text).join("");
}

describe("a failed assertion fails the test, and shows its line", () => {
  const CHECK = `import assert from "node:assert/strict";
    let count = 0;
    const check = () => assert.ok(++count % 3 !== 0, "out of balance");`;

  describe.each([
    ["share a realm", ""],
    ["are isolated", "globalThis.isUsed = true;"],
  ])("in a module whose nodes %s", (_, statement) => {
    test.each([
      "check();",
      "node.every(100, check);",
      "setTimeout(check, 1);",
      "Promise.resolve().then(check);",
    ])("%s", async (call) => {
      const simulation = simulate(createEcho(statement + call, CHECK), ECHO);
      await expect(simulation).rejects.toThrow(/out of balance.*server\.js:4.*assert\.ok\(\+\+count/s);
    });
  });

  test.each<[string, (node: Node, count: number) => unknown]>([
    ["a handler", (_, count) => assert.ok(count !== 3, "out of balance")],
    ["a handler, from Vitest", (_, count) => expect(count, "out of balance").not.toBe(3)],
    ["a handler, from a custom matcher", (_, count) => expect(count).toBeBalanced()],
    ["node.every", (node) => node.every(100, () => assert.fail("out of balance"))],
    ["a timer", () => setTimeout(() => assert.fail("out of balance"), 1)],
    ["a promise", (node) => node.sleep(1).then(() => assert.fail("out of balance"))],
  ])("in a function: %s", async (_, act) => {
    await expect(simulate(createEchoFunction(act), ECHO)).rejects.toMatchObject({
      stack: expect.stringMatching(/out of balance.*simulate-hides-nothing\.slow\.test\.ts:\d/s),
    });
  });

  test("even after more exceptions than a report lists", async () => {
    const throws = [1, 2, 3, 4].map((count) => `if (requests === ${count}) throw new Error("other");`);
    const statements = ["requests += 1;", ...throws, "check();"].join("\n");
    await expect(simulate(createEcho(statements, `${CHECK} let requests = 0;`), ECHO)).rejects.toThrow(
      /^[^\n]*out of balance/,
    );
  });

  test("unless it is the node's own kind of error", async () => {
    const readStderr = captureStderr();
    const preamble = "class SamlAssertionError extends Error {} let count = 0;";
    await simulate(createEcho('if (++count === 2) throw new SamlAssertionError("expired");', preamble), ECHO);
    expect(readStderr()).toContain("expired");
  });

  test("unless the node catches it", async () => {
    await simulate(createEcho("try { check(); } catch (error) { console.error(error); }", CHECK), ECHO);
  });
});

describe("warnings", () => {
  test("each exception is printed once, with its line and a seed, and the test passes", async () => {
    const readStderr = captureStderr();
    const path = createEcho(
      `if (++count === 2) throw new TypeError("first");
      if (count === 4) throw new RangeError("second");`,
      "let count = 0;",
    );
    await simulate(path, { ...ECHO, seeds: [7, 8, 9] });
    expect(readStderr().split("WARNING").slice(1)).toEqual([
      expect.stringMatching(/TypeError: first.*server\.js:6.*Seed 7 and 2 more/s),
      expect.stringMatching(/RangeError: second.*server\.js:7.*Seed 7 and 2 more/s),
    ]);
  });

  test("a scripted fault that fires with only some seeds is printed, and the test passes", async () => {
    const readStderr = captureStderr();
    const script = "0.5-0.6s cut n0";
    await simulate(createEcho(""), { ...ECHO, nodes: [1, 2], seeds: 8, script });
    expect(readStderr()).toContain(script);
  });

  test("a correct node under faults gets none", async () => {
    const readStderr = captureStderr();
    await simulate(gossip, { workload: "broadcast", faults: ["partition", "loss", "pause"], seeds: 5 });
    expect(readStderr()).toBe("");
  });
});

describe.each([
  ["a module", () => createEcho("")],
  ["a function", () => createEchoFunction(() => {})],
])("a signal stops the simulation of %s", (_, createServer) => {
  test("between seeds", async () => {
    const controller = new AbortController();
    const also = vi.fn(() => controller.abort(new Error("too late")));
    const simulation = simulate(createServer(), { ...ECHO, seeds: 3, signal: controller.signal }, also);
    await expect(simulation).rejects.toThrow("too late");
    expect(also).toHaveBeenCalledOnce();
  });

  test("in the middle of a run", async () => {
    const controller = new AbortController();
    const write = vi.spyOn(process.stderr, "write").mockImplementation(() => {
      controller.abort(new Error("too late"));
      return true;
    });
    onTestFinished(() => write.mockRestore());
    const options = { ...ECHO, timeLimit: 50_000, options: "--log-net-send", signal: controller.signal };
    await expect(simulate(createServer(), options)).rejects.toThrow("too late");
    // The whole run would send two million messages.
    expect(write.mock.calls.length).toBeLessThan(100_000);
  });
});

test("a module's failure offers a command that shrinks it to a test", async () => {
  const path = createEcho("request.echo = request.echo.slice(1);");
  const { message } = await simulate(path, ECHO).then(
    () => expect.unreachable(),
    (error: Error) => error,
  );
  const [command = "", folder = ""] = splitShellWords(/^.* shrink .*$/m.exec(message)?.[0] ?? "").slice(-2);
  expect(command).toBe("shrink");
  onTestFinished(() => rmSync(join(folder, "../.."), { recursive: true }));
  expect((await glomers(dirname(path), command, folder)).out).toContain("test.txt");
});

test("TypeScript blames a misspelt option, and not the module's URL", () => {
  const folder = createLibraryProject({
    "typo.ts": `import { simulate } from "glomers/simulate";
      simulate(new URL("file:///server.js"), { workload: "echo", seed: 1 });`,
  });
  const tsc = join(import.meta.dirname, "../../../../../node_modules/typescript/bin/tsc");
  const args = [tsc, "--noEmit", "--module", "nodenext", "--skipLibCheck", "typo.ts"];
  expect(spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" }).stdout).toContain("'seeds'");
});

test("a scripted fault that fires with no seed fails the test", async () => {
  captureStderr();
  const script = "0.5-0.6s kill n0 after send eko_ok";
  await expect(simulate(createEcho(""), { ...ECHO, script })).rejects.toThrow(script);
});

test("--seed is rejected, because it would select no run", async () => {
  await expect(simulate(createEcho(""), { ...ECHO, options: "--seed 9" })).rejects.toThrow("seeds: [9]");
});
