/** A new TypeScript project works with the compiler and the types that it installs from the registry. */
import { execFile } from "node:child_process";
import { appendFileSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { NIGHTLY_NODES } from "../use-languages/conformance/nightly-nodes.ts";
import { createTestDirectory, glomers } from "../utils/glomers.ts";
import { RECENT_METHODS, runNew } from "../utils/new-projects.ts";

const run = promisify(execFile);

const INSTALL_TIMEOUT_MS = 300_000;
const INIT = { src: "c0", dest: "n0", body: { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0"] } };

const TEMPLATES = [
  { flags: [], source: "node.ts", scripts: ["typecheck", "test", "build"], program: "node.js" },
  {
    flags: ["--library"],
    source: "server.ts",
    scripts: ["typecheck", "test", "build"],
    program: "dist/bin.js",
  },
];

test(
  "the type check, unit test, build and tester of a library project accept code that Node cannot run",
  async () => {
    const directory = createTestDirectory();
    const cwd = await runNew(directory, "project", "ts", "echo", "--library");
    const state = "export enum Role { Leader }\nexport class Store { constructor(readonly role: Role) {} }\n";
    writeFileSync(join(cwd, "state.ts"), state);
    appendFileSync(
      join(cwd, "server.ts"),
      'import { Role, Store } from "./state";\nnew Store(Role.Leader);\n',
    );
    await run("npm", ["install", "--ignore-scripts", "--no-audit"], { cwd });
    for (const script of ["typecheck", "test", "build"]) await run("npm", ["run", script], { cwd });
    for (const program of ["--module server.ts", "--bin dist/bin.js"]) {
      const args = `test -w echo ${program} --node-count 1 --time-limit 1`.split(" ");
      expect((await glomers(cwd, ...args)).code).toBe(0);
    }

    appendFileSync(join(cwd, "server.test.ts"), 'export const count: number = "one";\n');
    await expect(run("npm", ["run", "typecheck"], { cwd })).rejects.toMatchObject({
      stdout: expect.stringContaining("server.test.ts"),
    });
  },
  INSTALL_TIMEOUT_MS,
);

describe.each(NIGHTLY_NODES)("on %s", (node) => {
  test.each(TEMPLATES)(
    "a $source with recent methods type-checks, builds and runs, without install scripts",
    async ({ flags, source, scripts, program }) => {
      const cwd = await runNew(createTestDirectory(), "project", "ts", "echo", ...flags);
      appendFileSync(join(cwd, source), RECENT_METHODS);
      // The project's test would import Vitest if it inherited our VITEST variable.
      const env = { ...process.env, PATH: dirname(node) + delimiter + process.env.PATH, VITEST: undefined };
      const options = { cwd, env };
      await run("npm", ["install", "--ignore-scripts", "--no-audit"], options);
      for (const script of scripts) await run("npm", ["run", script], options);

      const running = run(join(cwd, program), [], options);
      running.child.stdin?.end(`${JSON.stringify(INIT)}\n`);
      expect(JSON.parse((await running).stdout).body.type).toBe("init_ok");
    },
    INSTALL_TIMEOUT_MS,
  );
});
