/** Runs the built programs on each Node in GLOMERS_TEST_NODES, which includes the oldest supported one. */
import { readdirSync, readFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { NIGHTLY_NODES } from "@gossip-glomers/cli/testing/conformance";
import { root } from "@gossip-glomers/site/documents";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, test } from "vitest";
import { runProgram } from "./run-program.ts";

const CLI = join(root, "tooling/tester/cli/dist/bin.js");
const VARIANTS = join(root, "tooling/tester/cli/test/variants");

const ECHO_PROGRAM = `import { createInterface } from "node:readline";
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: body.type + "_ok", echo: body.echo, in_reply_to: body.msg_id };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});`;

/** @param args - as a shell reads them. `$ROOT` and `$VARIANTS` are set */
async function expectExitCode(node: string, args: string, cwd: string, expected: number): Promise<void> {
  // The bins find their Node on the PATH.
  const env = {
    ...process.env,
    PATH: [dirname(node), process.env.PATH].join(delimiter),
    ROOT: root,
    VARIANTS,
  };
  const { code, output } = await runProgram("sh", ["-c", `"$0" "$1" ${args}`, node, CLI], { cwd, env });
  expect(code, output).toBe(expected);
}

/** Reads a file of the folder's latest run. The file may be gzipped. */
function readStored(folder: string, name: string): string {
  const run = join(folder, "store/latest");
  const isGzipped = readdirSync(run).includes(`${name}.gz`);
  const bytes = isGzipped ? gunzipSync(readFileSync(join(run, `${name}.gz`))) : readFileSync(join(run, name));
  return bytes.toString();
}

describe.each(NIGHTLY_NODES)("on %s", (node) => {
  test.each([
    'test -w echo --bin "$ROOT/packages/echo/dist/bin.js" --node-count 1 --time-limit 2',
    'test -w unique-ids --bin "$ROOT/packages/unique-ids/dist/bin.js" --node-count 3 --rate 200 --time-limit 2 --availability total --nemesis partition',
  ])("`%s` passes, and so does a check of its run", async (args) => {
    const folder = createProject({});
    await expectExitCode(node, args, folder, 0);
    await expectExitCode(node, "check store/latest", folder, 0);
  });

  test("a sweep of a program passes", async () => {
    const folder = createProject({ "echo.mjs": ECHO_PROGRAM });
    await expectExitCode(node, "sweep -w echo --module echo.mjs --seeds 20", folder, 0);
  });

  test.skipIf(node === process.execPath).each([
    ["broadcast", "broadcast", "tells-once"],
    ["kafka", "kafka", "offset-race"],
    ["txn-rw-register", "txn", "interleaves"],
  ])("a %s failure that this Node has shrunk repeats byte for byte", async (workload, module, bug) => {
    // A trace names source lines by their path from the working directory, so both folders have the same depth.
    const first = createProject({});
    const again = createProject({});
    const sweep = `sweep -w ${workload} --module "$VARIANTS/${module}.mjs" --max-failures 1 -- --bug ${bug}`;
    await expectExitCode(process.execPath, sweep, first, 1);

    const { command }: { command: string } = JSON.parse(readStored(first, "run.json"));
    // The part before `test` names the Node.
    await expectExitCode(node, command.slice(command.indexOf(" test ")), again, 1);
    for (const file of ["trace.jsonl", "history.edn", "results.edn"]) {
      expect(readStored(first, file), file).not.toBe("");
      expect(readStored(again, file), file).toBe(readStored(first, file));
    }
  });
});
