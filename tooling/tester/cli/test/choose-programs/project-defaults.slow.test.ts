/** The workload, program and run that the commands use if the user names none. */
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { workloadNames } from "@gossip-glomers/engine";
import { languageNames } from "@gossip-glomers/programs/templates";
import { createProject, type Files, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { runCommandLine } from "../../src/commands/command-line.ts";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { createRecordedOutput } from "../../src/terminal/recorded-output.fixture.ts";
import { environment, glomers } from "../utils/glomers.ts";

async function createNode(options: string, edits: Files = {}): Promise<string> {
  const parent = createProject({});
  await glomers(parent, "new", "node", ...options.split(" "));
  const folder = join(parent, "node");
  writeFiles(folder, edits);
  return folder;
}

/** Returns the options of a command, without running it. */
async function readOptions(directory: string, line: string): Promise<unknown> {
  const output = createRecordedOutput();
  const context = { version: "", output, directory, entryPoint: "", env: environment, readFile: () => "" };
  let options: unknown;
  await runCommandLine(line.split(" "), context, (invocation) => {
    options = invocation.options;
    return exitCode.valid;
  });
  return options;
}

function writeNode(code: string): Files {
  return { "node.mjs": `import { linKv, rpc, serve } from "./maelstrom.mjs";\n${code}` };
}

it.each([...languageNames.map((name) => `--lang ${name}`), ...includeIfNightly("--library")])(
  "test uses the workload of every project from new %s",
  async (template) => {
    for (const workload of workloadNames) {
      for (const options of [`${template} -w ${workload}`, `${template} -w ${workload} --empty`])
        expect
          .soft(await readOptions(await createNode(options), "test"), options)
          .toMatchObject({ workload });
    }
  },
);

it.each([
  ["--library", "test --module .", "kafka"],
  ["--library", "sweep --module server.ts", "kafka"],
  ["--lang go", "test --module ../node", "kafka"],
  ["--lang rust", "test --module .", "kafka"],
  ["--lang js", "test -wlin-kv", "lin-kv"],
  ["--lang js", "test --bin node.mjs", "lin-kv"],
  ["--lang js", "test --module maelstrom.mjs", "lin-kv"],
])("in a kafka project from new %s, %s runs %s", async (template, line, workload) => {
  expect(await readOptions(await createNode(`${template} -w kafka`), line)).toMatchObject({ workload });
});

it.each([
  ["echo", 'serve({ echo: () => "echo_ok", cas: () => "cas_ok" });', "lin-kv"],
  ["g-set", 'serve(forward(["read", "write", "cas"]));', "lin-kv"],
  ["g-set", 'serve(forwardAll((body) => rpc("lin-kv", body)));', "lin-kv"],
  ["echo", 'import { handlers } from "my-raft"; serve(handlers);', "lin-kv"],
  ["echo", 'serve({ generate: () => "generate_ok" });', "unique-ids"],
  ["g-counter", 'serve({ add: () => linKv.cas(0, 1, 2) && "add_ok" });', "g-counter"],
  ["g-counter", 'serve({ add: () => rpc("lin-kv", { type: "cas" }) && "add_ok" });', "g-counter"],
  [
    "g-counter",
    'const cas = (n) => seqKv.cas(0, 0, n); serve({ add: () => cas(1) && "add_ok" });',
    "g-counter",
  ],
  [
    "g-counter",
    'const cas = () => rpc("seq-kv").type === "cas_ok"; serve({ add: () => cas() && "add_ok" });',
    "g-counter",
  ],
  [
    "g-set",
    'const cas = (n) => linKv.cas(0, 0, n); serve({ add: (b) => cas(b.element) && "add_ok" });',
    "g-set",
  ],
  ["echo", 'serve({ echo: () => "echo_ok", cas: (body) => acknowledge(body) });', "lin-kv"],
  ["echo", 'serve({ echo: () => "echo_ok", cas: (body) => rpc("lin-kv", body) });', "lin-kv"],
  ["g-counter", 'serve({ add: ({ delta }) => "add_ok", cas: (body) => rpc("lin-kv", body) });', "lin-kv"],
  ["echo", 'class LinKvNode { cas(body) { this.emit("broadcast", body); } }', "lin-kv"],
  ["g-set", "serve({ cas: (body) => linKv.cas(body) && acknowledge(body) });", "lin-kv"],
])("a node for %s that is rewritten as %s is tested with %s", async (original, code, workload) => {
  const folder = await createNode(`--lang js -w ${original}`, writeNode(code));
  expect(await readOptions(folder, "test")).toMatchObject({ workload });
});

it.each(["test --time-limit 1 --seed 1", "sweep --seeds 1 --time-limit 2", "explore --steps 1"])(
  "%s passes a new project, and names its workload",
  async (line) => {
    const { code, err } = await glomers(await createNode("--lang js -w echo"), ...line.split(" "));
    expect(err).toMatch(/^note: .*-w.*echo/);
    expect(code).toBe(exitCode.valid);
  },
);

it("shrink and debug use the latest run", async () => {
  const broken = writeNode('serve({ echo: () => ({ type: "echo_ok", echo: "wrong" }) });');
  const folder = await createNode("--lang js -w echo", broken);
  expect(await glomers(folder, "shrink")).toMatchObject({ code: exitCode.badArguments });

  const { out } = await glomers(folder, "test", "--time-limit", "1", "--seed", "1");
  expect(out).toMatch(/^Again .* -w echo /m);
  expect(await glomers(folder, "debug")).toEqual(await glomers(folder, "debug", "store/latest"));
  expect(await glomers(folder, "shrink")).toMatchObject({ code: exitCode.invalid });
  expect(await glomers(folder, "shrink", "--store", "empty")).toMatchObject({ code: exitCode.badArguments });
});
