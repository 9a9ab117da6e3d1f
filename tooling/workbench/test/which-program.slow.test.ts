/** The commands test the user's program or say how to name it. They never let our solutions pass in its place. */
import { chmodSync, cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { describe, expect, it, onTestFinished } from "vitest";
import {
  fixture,
  glomers,
  glomersAnswering,
  glomersInChild,
  glomersInstalledIn,
  glomersWithEnv,
  spawnGlomers,
  useTempDirectories,
} from "./glomers.ts";

const createDirectory = useTempDirectories();

function createProject(files: Readonly<Record<string, string>>): string {
  const { path } = createDirectory();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(path, name)), { recursive: true });
    writeFileSync(join(path, name), text);
  }
  return path;
}

const LIBRARY = `import { createInterface } from "node:readline";
export function serve(answer) {
  createInterface({ input: process.stdin }).on("line", (line) => {
    const { src, dest, body } = JSON.parse(line);
    const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, ...(body.type === "init" ? {} : answer(body)) };
    console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
  });
}`;

const writeEcho = (value: string): string =>
  `import { serve } from "./node.mjs"; serve(({ echo }) => ({ echo: ${value} }));`;

/** Says how it was started, and exits, so that a row in real time ends at once. */
const TELLTALE = 'echo "started with $*" >&2; exit 3';

describe("in a folder with code, challenges", () => {
  it.each([
    ["cmd/broadcast/main.go", "package main\nfunc main() {}", "--module cmd/broadcast"],
    ["03-broadcast.py", 'print("init_ok")', "--module 03-broadcast.py"],
    ["src/node.zig", "", "--bin 'java -jar node.jar' --build make"],
  ])("tests nothing if %s is all there is, and prints a command", async (file, text, options) => {
    const { code, out, err } = await glomers(createProject({ [file]: text }), "challenges", "1");
    expect(err).toContain(`\n  glomers challenges 1 ${options}\n`);
    expect([code, out]).toEqual([254, ""]);
  });

  it("lists the nodes that are level, and its first command runs", async () => {
    const path = createProject({
      "node.mjs": LIBRARY,
      "counter.mjs": writeEcho("0"),
      "echo-one.mjs": writeEcho("echo"),
      "echo-two.mjs": writeEcho("0"),
    });
    const { code, err } = await glomers(path, "challenges", "1", "--official");
    const [first = "", second] = err.match(/(?<=^ {2}glomers ).*/gm) ?? [];
    expect([code, first, second]).toEqual([
      254,
      "challenges 1 --official --module echo-one.mjs",
      "challenges 1 --official --module echo-two.mjs",
    ]);
    expect((await glomers(path, ...splitShellWords(first))).code).toBe(0);
  });

  it("lets a person choose between level nodes, and does not ask again", async () => {
    const path = createProject({
      "node.mjs": LIBRARY,
      "echo-one.mjs": writeEcho("0"),
      "echo-two.mjs": writeEcho("echo"),
    });
    const menus: (readonly string[])[] = [];
    async function select(_: string, choices: readonly string[]): Promise<number> {
      menus.push(choices);
      return choices.findIndex((choice) => choice.includes("echo-two.mjs"));
    }
    expect((await glomersAnswering(select, path, "challenges", "1")).code).toBe(0);
    expect((await glomersAnswering(select, path, "challenges", "1")).out).toContain(
      "echo-two.mjs   (remembered",
    );
    expect(menus).toHaveLength(1);
  });

  it("fails a wrong node, and names it in the terminal, in JSON and in JUnit", async () => {
    const path = createProject({ "node.mjs": LIBRARY, "bin.mjs": writeEcho('"wrong"') });
    const { code, out } = await glomers(path, "challenges", "1", "--json", "--junit", "junit.xml");
    const program = { kind: "module", name: "bin.mjs", args: [], build: null, origin: "guessed" };
    expect(JSON.parse(out).tests).toMatchObject([{ verdict: "failed", program }]);
    expect(readFileSync(join(path, "junit.xml"), "utf8")).toContain("Program: bin.mjs");
    expect(code).toBe(1);
    expect((await glomers(path, "challenges", "1")).out).toMatch(
      /^Program {2}--module bin\.mjs {3}\(the only program here\)/,
    );
  });

  it.each([
    ["echo.mjs", 1, "a command in test.sh:1 runs it"],
    ["./echo.mjs", 1, "a command in test.sh:1 runs it"],
    ["~/bin/echo", 254, "a command in test.sh:1 points to it"],
  ])(
    "calls a program that does not start a guess, unless the owner's command has its path: %s",
    async (bin, expected, reason) => {
      const path = createProject({
        "echo.mjs": LIBRARY,
        "test.sh": `maelstrom test -w echo --bin ${bin} --node-count 1`,
      });
      const { code, out } = await glomers(path, "challenges", "1");
      expect(out).toContain(`(${reason})`);
      expect(out.includes("only a guess")).toBe(expected === 254);
      expect(code).toBe(expected);
    },
  );

  it("fails no challenge if its guess does not start as a node, and offers the others", async () => {
    const path = createProject({ "echo.mjs": LIBRARY, "run.py": 'print("init_ok")' });
    const { code, out } = await glomers(path, "challenges", "1");
    expect(out).toMatch(/^echo\.mjs was only a guess.*\n {2}glomers challenges 1 --module run\.py$/m);
    expect(code).toBe(254);
    expect(JSON.parse((await glomers(path, "challenges", "1", "--json")).out).tests).toMatchObject([
      { verdict: "error" },
    ]);
  });

  it("fails a guess that answers init, and then nothing else", async () => {
    const node = `import { serve } from "./node.mjs"; serve(() => { throw new Error("unknown type"); });`;
    const path = createProject({ "node.mjs": LIBRARY, "broadcast.mjs": node });
    expect((await glomers(path, "challenges", "3a")).code).toBe(1);
  });

  it("says where arguments go, if its guess reads them and exits", async () => {
    const path = createProject({ "echo.mjs": `${LIBRARY}\nserve({}[process.argv[2]].answer);` });
    const { code, out } = await glomers(path, "challenges", "1");
    expect(out).toContain("\n  glomers challenges 1 --module echo.mjs -- ARGUMENTS\n");
    expect(code).toBe(254);
  });

  it("runs its guess as a process, if that uses what virtual time lacks", async () => {
    const program = `import { execSync } from "node:child_process";\n${writeEcho('execSync("echo wrong", { encoding: "utf8" })')}`;
    const path = createProject({ "node.mjs": LIBRARY, "echo.mjs": program });
    const { code, out } = await glomers(path, "challenges", "1", "--json");
    const [test, ...others] = JSON.parse(out).tests;
    expect(test).toMatchObject({ verdict: "failed", movedRuns: [{ run: "smoke", cause: "lack" }] });
    expect(test.again).toContain("--bin 'node echo.mjs'");
    expect(test.findings[0].headline).toContain("wrong");
    expect([code, others]).toEqual([1, []]);
  });

  it("never starts a script that shows no sign of being a node", async () => {
    const path = createProject({ "deploy.py": 'open("deployed", "w")' });
    expect((await glomers(path, "challenges", "1")).code).toBe(254);
    expect(existsSync(join(path, "deployed"))).toBe(false);
  });
});

describe("challenges without rows", () => {
  const repository = {
    "node.mjs": LIBRARY,
    "echo.mjs": writeEcho("echo"),
    "unique-ids.mjs": 'import { serve } from "./node.mjs"; serve(function generate() { return { id: 1 }; });',
    "3a.mjs": `import { serve } from "./node.mjs"; const messages = [];
      serve(({ type, message }) => (type === "read" ? { messages } : (type === "broadcast" && messages.push(message), {})));`,
  };
  const table =
    /^1 +--module echo\.mjs +its name fits the challenge\n2 +--module unique-ids\.mjs .*\n3a .*\n3b–3e +not attempted\n4–6c +none found$/m;

  it("prints the table, runs every part that has a program, and ends with the verdicts and the first failure", async () => {
    const { code, out } = await glomers(createProject(repository), "challenges", "--seed", "1");
    expect(out).toMatch(table);
    expect(out).toMatch(
      /^Passed +1 3a\nFailed +2\nNot attempted +3b 3c 3d 3e\nNo program +4 .*\n\nChallenge 2 failed/m,
    );
    expect(out).toMatch(/^Again +glomers challenges 2 --seed 1\n$/m);
    expect(code).toBe(1);
  });

  it("with --list prints the table, and runs nothing", async () => {
    const path = createProject(repository);
    expect((await glomers(path, "challenges", "--list")).out).toMatch(table);
    expect(existsSync(join(path, "store"))).toBe(false);
  });

  it("runs the clear parts, asks for the others, and does not exit with 0", async () => {
    const path = createProject({
      "node.mjs": LIBRARY,
      "echo.mjs": writeEcho("echo"),
      "counter-a.py": '"add_ok"',
      "counter-b.py": '"add_ok"',
    });
    const { code, out } = await glomers(path, "challenges");
    expect(out).toMatch(
      /^Passed +1\nNot chosen +4\n.*\nWhich program solves challenge 4\?\n {2}glomers challenges 4 --module/m,
    );
    expect(code).toBe(254);
  });

  it("goes on after a program that does not compile", async () => {
    const path = createProject({
      ...repository,
      "unique-ids.mjs": 'import "./node.mjs"; import { generate } from "./missing.mjs"; generate();',
    });
    const { code, out } = await glomers(path, "challenges");
    expect(out).toMatch(/missing\.mjs.*^Passed +1 3a\nNot started +2$/ms);
    expect(code).toBe(254);
  });
});

describe("the commands in a repository's files", () => {
  const commands = [
    "maelstrom test -w echo --bin echo.mjs; touch ran",
    "maelstrom test -w echo --bin $(touch ran)",
    "maelstrom test -w echo --bin `touch ran`",
    "maelstrom test -w echo --bin 'x; touch ran'",
    "maelstrom test -w echo --bin echo.mjs -- '$(touch ran)'",
    "maelstrom test -w broadcast --bin ran",
    "maelstrom test -w kafka --bin ./touch.sh",
  ];

  it.each([
    ["README.md", commands.join("\n")],
    ["Makefile", `X := $(shell touch ran)\nran:\n\ttouch ran\n\t${commands.join("\n\t")} $(X)`],
  ])("are read from a %s, and never run", async (name, text) => {
    const path = createProject({ "node.mjs": LIBRARY, "echo.mjs": writeEcho("echo"), [name]: text });
    writeFileSync(join(path, "touch.sh"), `#!/bin/sh\ntouch ${path}/ran`, { mode: 0o755 });
    const { out } = await glomers(path, "challenges");
    expect(out).toMatch(
      new RegExp(`^1 +--module echo\\.mjs +a command in ${name}:\\d+ points to it$.*^Passed +1$`, "ms"),
    );
    expect(existsSync(join(path, "ran"))).toBe(false);
  });

  it("give a build its words without a shell", async () => {
    const path = createProject({
      "$(touch ran)/pom.xml": "",
      "$(touch ran)/mvnw": '#!/bin/sh\necho "parent $PPID, last $6"; exit 1',
      "$(touch ran)/Echo.java": 'class Echo { void main() { "echo_ok" } }',
    });
    chmodSync(join(path, "$(touch ran)/mvnw"), 0o755);
    const { out, err } = await glomers(path, "challenges", "1");
    expect(out).toContain("built with ./$(touch ran)/mvnw");
    expect(err).toContain(`parent ${process.pid}, last $(touch ran)`);
  });
});

describe("the solutions that come with glomers", () => {
  /** Runs an installation that has a solution for challenge 1. */
  async function runInstalled(path: string, ...args: readonly string[]) {
    const installation = createProject({ "packages/echo/package.json": '{ "exports": "./server.mjs" }' });
    cpSync(fixture("servers.mjs"), join(installation, "packages/echo/server.mjs"));
    return glomersInstalledIn(installation, path, ...args);
  }

  it.each([["--virtual"], ["--solutions", "--virtual"]])(
    "run beside code with %s, and are named",
    async (...flags) => {
      const path = createProject({ "main.py": 'print("init_ok")' });
      const { out } = await runInstalled(path, "challenges", "1", ...flags);
      expect(out).toMatch(/^Program {2}the solutions that come with glomers/);
      const { tests } = JSON.parse((await runInstalled(path, "challenges", "1", "--json", ...flags)).out);
      expect(tests).toMatchObject([{ verdict: "passed", program: { origin: "solutions" } }]);
    },
  );

  it("end with the command for the node that --virtual has left out", async () => {
    const path = createProject({ "echo.py": '"echo_ok"' });
    const { out } = await runInstalled(path, "challenges", "1", "--virtual");
    expect(out).toMatch(/echo\.py was not tested.*glomers challenges 1 --module echo\.py\n$/);
  });

  it("do not run on Maelstrom beside code, unless they are asked for", async () => {
    const { code, err } = await runInstalled(
      createProject({ "main.py": "" }),
      "maelstrom",
      "challenges",
      "1",
    );
    expect(err).toContain("Add --solutions");
    expect(code).toBe(254);
  });
});

describe("a command line and a build", () => {
  const flags = ["--bin", "sh 'built node' -v", "--build", "cp node.sh 'built node'"];

  it("run in the folder, and are remembered for the challenge and printed first", async () => {
    const path = createProject({ "node.sh": "exit 4" });
    expect((await glomers(path, "challenges", "3a", ...flags)).out).toContain("exited with code 4");
    writeFileSync(join(path, "node.sh"), TELLTALE);
    for (const row of ["3a", "3b"]) {
      const { out } = await glomers(path, "challenges", row);
      expect(out).toMatch(
        /^Program {2}--bin .*built node.* --build .*cp node\.sh.*\(remembered.*started with -v/s,
      );
    }
    expect((await glomers(path, "challenges", "3a", "--json")).err).toMatch(/^Program .*cp node\.sh/);
    expect((await glomers(path, "test", "-w", "broadcast")).err).toMatch(/started with -v.*Again.*--build/s);
    expect((await glomers(path, "doctor")).out).toMatch(/for 3a, 3b, 3c, 3d, 3e: --bin/);
    expect((await glomers(path, "challenges", "4")).code).toBe(254);
  });

  it("are not remembered by a copy of the folder, so a cloned repository cannot supply them", async () => {
    const path = createProject({ "node.sh": TELLTALE });
    await glomers(path, "challenges", "1", ...flags);
    const clone = createProject({});
    cpSync(path, clone, { recursive: true });
    const { code, out } = await glomers(clone, "challenges", "1");
    expect([code, out]).toEqual([254, ""]);
  });

  it("of one part are not used for another, if their name claims the part", async () => {
    const path = createProject({ "3a.sh": TELLTALE });
    await glomers(path, "challenges", "3a", "--bin", "sh 3a.sh");
    expect((await glomers(path, "challenges", "3b")).code).toBe(254);
  });

  it.each([
    ["is not remembered in place of the folder's own node", { "node.mjs": LIBRARY }, "guessed"],
    ["is remembered by a folder without a node", {}, "remembered"],
  ])("name a file outside the folder, which %s", async (_, files, origin) => {
    const other = join(createProject({ "other.sh": TELLTALE }), "other.sh");
    const path = createProject(files);
    await glomers(path, "challenges", "1", "--bin", `sh ${other}`);
    const { out } = await glomers(path, "challenges", "1", "--json");
    expect(JSON.parse(out).tests[0].program.origin).toBe(origin);
  });

  it("still run if they cannot be remembered", async () => {
    const path = createProject({ "node.sh": TELLTALE });
    const env = { XDG_STATE_HOME: join(path, "node.sh") };
    const { out, err } = await glomersWithEnv(env, path, "challenges", "1", ...flags);
    expect(err).toContain("cannot be remembered");
    expect(out).toContain("started with -v");
  });

  it.each([["challenges", "1"], ["test"], ["sweep", "-w", "echo"]])(
    "end %s with the compiler's output if the build fails",
    async (...command) => {
      const build = ["--build", "echo 'node.c:3: error' >&2; exit 2"];
      const { code, err } = await glomers(createProject({}), ...command, "--bin", "node", ...build);
      expect(err).toMatch(/The build failed with exit code 2: .*\nnode\.c:3: error\n$/);
      expect(code).toBe(254);
    },
  );

  it("start a link under its own name, by which Python finds its virtual environment", async () => {
    const path = createProject({});
    writeFileSync(join(path, "real"), '#!/bin/sh\necho "I am $0" >&2\n', { mode: 0o755 });
    symlinkSync("real", join(path, "link"));
    expect((await glomersInChild({}, path, "test", "--bin", "./link main.py")).err).toMatch(
      /I am .*\/link$/m,
    );
  });

  it("--watch builds after each change, and comes to rest although the build writes a source", async () => {
    const path = createProject({ "node.sh": "exit 4" });
    const build = ["--build", "cp node.sh generated.sh"];
    const watch = spawnGlomers(path, ["challenges", "1", "--watch", "--bin", "sh generated.sh", ...build]);
    onTestFinished(() => watch.kill("SIGKILL"));
    await watch.waitForOutput("Waiting for a change in this folder");
    writeFileSync(join(path, "node.sh"), "exit 5");
    await watch.waitForOutput("exited with code 5");
    await watch.waitForOutput("Earlier runs: failed");
    watch.kill("SIGINT");
    expect((await watch.finished).code).toBe(130);
  });
});

it("test runs the only node in the folder, and its Again line names it", async () => {
  const path = createProject({ "node.mjs": LIBRARY, "echo.mjs": writeEcho("echo") });
  const { code, out } = await glomers(path, "test", "-w", "echo", "--time-limit", "1");
  expect(out).toMatch(/^Again +glomers test -w echo --time-limit 1 --module echo\.mjs --seed \d+$/m);
  expect(code).toBe(0);
});
