/** A new TypeScript project works with the compiler and the types that it installs from the registry. */
import { execFile } from "node:child_process";
import { appendFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { NIGHTLY_NODES } from "../use-languages/conformance/nightly-nodes.ts";
import { createTestDirectory } from "../utils/glomers.ts";
import { RECENT_METHODS, runNew } from "../utils/new-projects.ts";

const run = promisify(execFile);

const INSTALL_TIMEOUT_MS = 300_000;
const INIT = { src: "c0", dest: "n0", body: { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0"] } };

const TEMPLATES = [
  { flags: [], source: "node.ts", scripts: ["build"], program: "node.js" },
  { flags: ["--library"], source: "server.ts", scripts: ["typecheck", "build"], program: "dist/bin.js" },
];

describe.each(NIGHTLY_NODES)("on %s", (node) => {
  test.each(TEMPLATES)(
    "a $source with recent methods type-checks, builds and runs, without install scripts",
    async ({ flags, source, scripts, program }) => {
      const cwd = await runNew(createTestDirectory(), "project", "ts", "echo", ...flags);
      appendFileSync(join(cwd, source), RECENT_METHODS);
      const options = { cwd, env: { ...process.env, PATH: dirname(node) + delimiter + process.env.PATH } };
      await run("npm", ["install", "--ignore-scripts", "--no-audit"], options);
      for (const script of scripts) await run("npm", ["run", script], options);

      const running = run(join(cwd, program), [], options);
      running.child.stdin?.end(`${JSON.stringify(INIT)}\n`);
      expect(JSON.parse((await running).stdout).body.type).toBe("init_ok");
    },
    INSTALL_TIMEOUT_MS,
  );
});
