/** Follows the walk-through of docs/guides/your-protocol.md, in a folder without node_modules. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { extractExamples, extractPrograms } from "../src/examples.ts";
import { root } from "./documents.ts";
import { runProgram } from "./run-program.ts";

const folder = mkdtempSync(join(tmpdir(), "glomers-protocol-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test("the lock service passes on one node, and two nodes give a lock away twice", async () => {
  const page = readFileSync(join(root, "docs/guides/your-protocol.md"), "utf8");
  for (const [name, source] of Object.entries({ ...extractExamples(page), ...extractPrograms(page) })) {
    writeFileSync(join(folder, name), source, { mode: 0o755 });
  }
  const [oneNode = "", twoNodes = ""] = [...page.matchAll(/^glomers (test .*)$/gm)].map(([, line]) => line);
  const run = (line: string) =>
    runProgram(process.execPath, [join(root, "tooling/glomers/dist/bin.js"), ...line.split(" ")], {
      cwd: folder,
      env: { ...process.env, NO_COLOR: "1", GITHUB_ACTIONS: "" },
    });

  expect((await run(oneNode)).output).toMatch(/^VALID +lock on 1 node/m);
  expect((await run(twoNodes)).output).toMatch(
    /^INVALID +acquire\(.*\) succeeded, but the model allows only/m,
  );
});
