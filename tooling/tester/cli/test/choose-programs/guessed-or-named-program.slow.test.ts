/** The commands test the user's program or say how to name it. They never let our solutions pass in its place. */

import { chmodSync, cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { splitShellWords } from "@gossip-glomers/engine";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { formatProgramQuestion } from "../../src/challenges/assign/assign-programs.ts";
import { describeSolutions } from "../../src/challenges/assign/solutions.ts";
import { stateVerdict } from "../../src/challenges/print/render-conclusion.ts";
import { NONE_FOUND, NOT_ATTEMPTED } from "../../src/challenges/print/render-program-table.ts";
import { VERDICT_LABELS } from "../../src/challenges/print/render-verdicts.ts";
import { getPart } from "../../src/challenges/results.fixture.ts";
import { describeEvidence } from "../../src/program/describe-program.ts";
import { allowProcessRun, fixture, glomers, glomersAnswering, glomersInstalledIn } from "../utils/glomers.ts";
import { LIBRARY, writeEcho } from "../utils/guessed-or-named-program.ts";
import { listVerdicts, toPattern } from "../utils/wording.ts";

allowProcessRun();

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

  it("lists the nodes that are level, and its first command runs", { tags: "nightly" }, async () => {
    const path = createProject({
      "node.mjs": LIBRARY,
      "counter.mjs": writeEcho("0"),
      "echo-one.mjs": writeEcho("echo"),
      "echo-two.mjs": writeEcho("0"),
    });
    const { code, err } = await glomers(path, "challenges", "1", "--maelstrom-compat");
    const [first = "", second] = err.match(/(?<=^ {2}glomers ).*/gm) ?? [];
    expect([code, first, second]).toEqual([
      254,
      "challenges 1 --maelstrom-compat --module echo-one.mjs",
      "challenges 1 --maelstrom-compat --module echo-two.mjs",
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
    const { out } = await glomersAnswering(select, path, "challenges", "1", "--json");
    expect(JSON.parse(out).tests).toMatchObject([
      { program: { name: "echo-two.mjs", origin: "remembered" } },
    ]);
    expect(menus).toHaveLength(1);
  });

  it("fails a wrong node, and names it in the terminal, in JSON and in JUnit", async () => {
    const path = createProject({ "node.mjs": LIBRARY, "bin.mjs": writeEcho('"wrong"') });
    const { code, out } = await glomers(path, "challenges", "1", "--json", "--junit", "junit.xml");
    const program = { kind: "module", name: "bin.mjs", args: [], build: null, origin: "guessed" };
    expect(JSON.parse(out).tests).toMatchObject([{ verdict: "failed", program }]);
    expect(readFileSync(join(path, "junit.xml"), "utf8")).toContain("Program: bin.mjs");
    expect(code).toBe(1);
    expect((await glomers(path, "challenges", "1")).out).toContain(
      `Program  --module bin.mjs   (${describeEvidence(null)})`,
    );
  });

  it("never starts a script that shows no sign of being a node", async () => {
    const path = createProject({ "deploy.py": 'open("deployed", "w")' });
    expect((await glomers(path, "challenges", "1")).code).toBe(254);
    expect(existsSync(join(path, "deployed"))).toBe(false);
  });
});

describe("challenges without parts", () => {
  const repository = {
    "node.mjs": LIBRARY,
    "echo.mjs": writeEcho("echo"),
    "unique-ids.mjs": 'import { serve } from "./node.mjs"; serve(function generate() { return { id: 1 }; });',
    "3a.mjs": `import { serve } from "./node.mjs"; const messages = [];
      serve(({ type, message }) => (type === "read" ? { messages } : (type === "broadcast" && messages.push(message), {})));`,
  };
  const table = toPattern(
    `1 --module echo.mjs ${describeEvidence({ kind: "name" })} 2 --module unique-ids.mjs`,
    "3a --module 3a.mjs",
    `3b–3e ${NOT_ATTEMPTED} 4–6c ${NONE_FOUND}`,
  );

  it("prints the table, runs every part that has a program, and ends with the verdicts and the first failure", async () => {
    const { code, out } = await glomers(createProject(repository), "challenges", "--seed", "1");
    expect(out).toMatch(table);
    expect(listVerdicts(out)).toEqual({
      passed: "1 3a",
      failed: "2",
      unattempted: "3b 3c 3d 3e",
      missing: expect.stringMatching(/^4 /),
    });
    expect(out).toMatch(toPattern(VERDICT_LABELS.missing, stateVerdict("2", "smoke")));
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
    expect(listVerdicts(out)).toMatchObject({ passed: "1", unclear: "4" });
    expect(out).toContain(`${formatProgramQuestion(getPart("4"))}\n  glomers challenges 4 --module`);
    expect(code).toBe(254);
  });

  it("goes on after a program that does not compile", async () => {
    const path = createProject({
      ...repository,
      "unique-ids.mjs": 'import "./node.mjs"; import { generate } from "./missing.mjs"; generate();',
    });
    const { code, out } = await glomers(path, "challenges");
    expect(out).toContain("missing.mjs");
    expect(listVerdicts(out)).toMatchObject({ passed: "1 3a", unstarted: "2" });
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
    ["Makefile", `X := $(shell touch ran)\nran:\n\ttouch ran\n\t${commands.join("\n\t")} $(X)`],
    ...includeIfNightly(["README.md", commands.join("\n")]),
  ])("are read from a %s, and never run", async (name, text) => {
    const path = createProject({ "node.mjs": LIBRARY, "echo.mjs": writeEcho("echo"), [name]: text });
    writeFileSync(join(path, "touch.sh"), `#!/bin/sh\ntouch ${path}/ran`, { mode: 0o755 });
    const { out } = await glomers(path, "challenges");
    expect(out).toMatch(new RegExp(`^1 +--module echo\\.mjs [^\\n]*${name}:\\d+ `, "m"));
    expect(listVerdicts(out)).toMatchObject({ passed: "1" });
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
    expect(out).toContain("./$(touch ran)/mvnw");
    expect(err).toContain(`parent ${process.pid}, last $(touch ran)`);
  });
});

describe("the solutions that come with glomers", () => {
  /** Runs an installation that has a solution for challenge 1. */
  async function runInstalled(path: string, ...args: readonly string[]) {
    const installation = createProject({ "packages/echo/package.json": '{ "exports": "./server.mjs" }' });
    cpSync(fixture("servers.mjs"), join(installation, "packages/echo/server.mjs"));
    return { ...(await glomersInstalledIn(installation, path, ...args)), installation };
  }

  it("run beside code with --solutions, and are named", async () => {
    const path = createProject({ "main.py": 'print("init_ok")' });
    const args = ["challenges", "1", "--solutions", "--virtual"];
    const { out, installation } = await runInstalled(path, ...args);
    expect(out.split("\n")[0]).toBe(describeSolutions({ directory: path, installDirectory: installation }));
    const { tests } = JSON.parse((await runInstalled(path, ...args, "--json")).out);
    expect(tests).toMatchObject([{ verdict: "passed", program: { origin: "solutions" } }]);
  });

  it.each([[["1"]], [[]]])(
    "do not replace a broken node under --virtual, for the parts %j",
    async (parts) => {
      const path = createProject({ "node.mjs": LIBRARY, "echo.mjs": writeEcho('"wrong"') });
      const { code, out } = await runInstalled(path, "challenges", ...parts, "--virtual", "--json");
      expect(JSON.parse(out).tests[0]).toMatchObject({ verdict: "failed", program: { name: "echo.mjs" } });
      expect(code).toBe(1);
    },
  );

  it.each([[["echo.rb"]], [["a/echo.py", "b/echo.py"]]])(
    "do not replace %j under --virtual, although nothing can run",
    async (names) => {
      const files = Object.fromEntries(names.map((name) => [name, '"init_ok dest in_reply_to echo_ok"']));
      const { code } = await runInstalled(createProject(files), "challenges", "1", "--virtual");
      expect(code).toBe(254);
    },
  );

  const CLONE = {
    "clone/tooling/glomers/package.json": "{}",
    "clone/README.md": "maelstrom test -w echo --bin packages/echo/echo.mjs",
    "clone/packages/echo/node.mjs": LIBRARY,
    "clone/packages/echo/echo.mjs": writeEcho("echo"),
  };

  it.each(["", "clone/mine/"])(
    "do not replace a broken %secho.mjs from a clone in the folder",
    async (folder) => {
      const name = `${folder}echo.mjs`;
      const path = createProject({ ...CLONE, [`${folder}node.mjs`]: LIBRARY, [name]: writeEcho('"wrong"') });
      const { out } = await runInstalled(path, "challenges", "1", "--json");
      expect(JSON.parse(out).tests).toMatchObject([{ verdict: "failed", program: { name } }]);
    },
  );

  it.each(["mine", "echo"])(
    "do not hide clone/packages/%s if the user's command names it",
    async (folder) => {
      const name = `clone/packages/${folder}/echo.mjs`;
      const path = createProject({
        ...CLONE,
        [`clone/packages/${folder}/node.mjs`]: LIBRARY,
        [name]: writeEcho('"wrong"'),
        "node.mjs": LIBRARY,
        "echo.mjs": writeEcho("echo"),
        "test.sh": `maelstrom test -w echo --bin ${name}`,
      });
      const { out } = await runInstalled(path, "challenges", "1", "--virtual", "--json");
      expect(JSON.parse(out).tests).toMatchObject([{ verdict: "failed", program: { name } }]);
    },
  );

  describe.each(["challenges", "challenges 1", "challenges 1 --virtual", "maelstrom challenges"])(
    "are not run by `%s`",
    (command) => {
      async function expectRefusal(path: string): Promise<void> {
        const { code, err } = await runInstalled(path, ...command.split(" "));
        expect([code, err]).toEqual([254, expect.stringContaining("--solutions")]);
      }

      it.each<[string, Record<string, string>]>([
        ["an empty folder", {}],
        ["a folder with code in an unknown language", { "Main.hs": "main = pure ()" }],
        ["a folder whose only nodes are in a clone", CLONE],
      ])("in %s", (_, files) => expectRefusal(createProject(files)));

      it("in the folder that npm installed them in", async () => {
        const bin = "lib/node_modules/glomers/dist/echo.js";
        const path = createProject({ [bin]: '#!/usr/bin/env node\n"init_ok dest in_reply_to echo_ok"' });
        chmodSync(join(path, bin), 0o755);
        symlinkSync(bin, join(path, "glomers-echo"));
        await expectRefusal(path);
      });
    },
  );
});

it("test runs the only node in the folder, and its Again line names it", async () => {
  const path = createProject({ "node.mjs": LIBRARY, "echo.mjs": writeEcho("echo") });
  const { code, out } = await glomers(path, "test", "-w", "echo", "--time-limit", "1");
  expect(out).toMatch(/^Again +glomers test -w echo --time-limit 1 --module echo\.mjs --seed \d+$/m);
  expect(code).toBe(0);
});

it.each([["challenges", "1"], ["test"], ["sweep", "-w", "echo"]])(
  "%s ends with the compiler's output if the build fails",
  async (...command) => {
    const build = ["--build", "echo 'node.c:3: error' >&2; exit 2"];
    const { code, err } = await glomers(createProject({}), ...command, "--bin", "node", ...build);
    expect(err).toMatch(/\b2\b.*\nnode\.c:3: error\n$/);
    expect(code).toBe(254);
  },
);

describe("in a workspace of solutions, challenges", () => {
  function createWorkspace(packageName: string): string {
    return createProject({
      "glomers.json": JSON.stringify({ solutions: true, parts: { 1: { module: "packages/echo" } } }),
      "packages/echo/package.json": JSON.stringify({ name: packageName, exports: "./server.mjs" }),
      "packages/echo/server.mjs": writeServer("echo"),
      "packages/echo/attempts/wrong.mjs": writeServer('"wrong"'),
      "mine.mjs": writeServer('"wrong"'),
    });
  }

  function writeServer(reply: string): string {
    return `export const server = (node) => node.on("echo", ({ echo }) => ({ echo: ${reply} }));`;
  }

  async function findDefaultOrigin(path: string): Promise<string> {
    const { out } = await glomers(path, "challenges", "1", "--virtual", "--json");
    return JSON.parse(out).tests[0].program.origin;
  }

  const ATTEMPT = "packages/echo/attempts/wrong.mjs";

  it.each([
    ["forgets our attempt", "@gossip-glomers/echo", [ATTEMPT], "solutions"],
    ["remembers a user's program", "@gossip-glomers/echo", ["mine.mjs"], "remembered"],
    ["keeps a user's program after our attempt", "@gossip-glomers/echo", ["mine.mjs", ATTEMPT], "remembered"],
    ["remembers an attempt in a user's own package", "my-echo", [ATTEMPT], "remembered"],
  ])("%s", async (_, packageName, modules, origin) => {
    const path = createWorkspace(packageName);
    for (const module of modules) {
      expect((await glomers(path, "challenges", "1", "--virtual", "--module", module)).code).toBe(1);
    }
    expect(await findDefaultOrigin(path)).toBe(origin);
  });
});
