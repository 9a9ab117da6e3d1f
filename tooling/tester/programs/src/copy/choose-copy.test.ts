import { chmodSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { createProject, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { confineDebuggedScript, confineScript, planStartOfCopy } from "./choose-copy.ts";

const FILES = {
  "node.py": "#!/usr/bin/env python3\n",
  "node.ts": "#!/usr/bin/env -S NO_COLOR=1 deno run -A\n",
  "ruby-node": "#!/usr/bin/ruby -w\n",
  "uv-node": "#!/usr/bin/env -S uv run\n",
  "start.sh": "#!/bin/sh\n",
  "out.log": "",
  ".venv/pyvenv.cfg": "",
  ".venv/bin/poetry": "#!/usr/bin/python3\n",
  ".venv/bin/mine": "#!/project/.venv/bin/python\n",
  ".venv/bin/spaced": `#!/bin/sh\n'''exec' "/my project/.venv/bin/python" "$0" "$@"\n`,
  "node_modules/.bin/pnpm": "#!/usr/bin/env node\n",
  "node_modules/.bin/pnpm-9-shim": '#!/bin/sh\n  exec node  "$basedir/../../lib/cli.js" "$@"\n',
  "node_modules/.bin/pnpm-12-shim": `#!/bin/sh\n  exec node  "$basedir_abs"/'../../lib/cli.js' "$@"\n`,
  "node_modules/.bin/tool": '#!/bin/sh\n  exec node  "$basedir/../tool/cli.js" "$@"\n',
  "node_modules/tool/cli.js": "",
  "lib/cli.js": "",
};

/** `~` stands for the user's folder. */
function parseCommand(line: string) {
  const cwd = createProject(FILES);
  const [file = "", ...args] = line.split(" ").map((word) => word.replace("~", cwd));
  return { file, args, cwd };
}

it.each([
  ["/bin/python3 -u node.py", []],
  ["/bin/python3.14 -m node", []],
  ["~/.venv/bin/python ~/node.py --log ~/out.log", ["node.py"]],
  ["/bin/node --enable-source-maps node.mjs", []],
  ["/bin/bun node.ts", []],
  ["/bin/java -Xmx1g -jar node.jar", []],
  ["~/node.py", ["node.py"]],
  ["~/node.ts", ["node.ts"]],
  ["~/ruby-node --fast", ["ruby-node"]],
  ["~/.venv/bin/mine", []],
  ["~/.venv/bin/spaced", []],
  ["~/node_modules/.bin/pnpm-9-shim", ["node_modules/.bin/pnpm-9-shim", "lib/cli.js"]],
  ["~/node_modules/.bin/pnpm-12-shim", ["node_modules/.bin/pnpm-12-shim", "lib/cli.js"]],
])("%s runs in a copy", async (line, code) => {
  const program = parseCommand(line);
  const { copy } = await confineScript(program, program.cwd);
  expect(copy).toMatchObject({ folder: program.cwd, codePaths: code.map((name) => join(program.cwd, name)) });
});

it.each([
  "/bin/uv run node.py",
  "/bin/python3 -m uv run node.py",
  "/bin/pnpm start",
  "/bin/env python3 node.py",
  "~/node_modules/.bin/pnpm start",
  "~/.venv/bin/poetry run python node.py",
  "~/node_modules/.bin/tool",
  "~/uv-node",
  "~/start.sh",
])("%s runs in place", async (line) => {
  const program = parseCommand(line);
  expect(await confineScript(program, program.cwd)).toBe(program);
});

it.each([
  ["/bin/python3 -u node.py", true],
  ["~/node.py", true],
  ["~/.venv/bin/mine", true],
  ["~/.venv/bin/spaced", true],
  ["/bin/node node.mjs", false],
])("only Python has its imports redirected to the copy: %s", async (line, redirectsPython) => {
  const program = parseCommand(line);
  expect((await confineScript(program, program.cwd)).copy).toMatchObject({ redirectsPython });
});

it.each([
  ["/bin/python3 app/main.py", "app/main.py"],
  ["/bin/python3 -m app.main", "app/main.py"],
  ["/bin/java -jar app/node.jar", "app/node.jar"],
])("the copy for %s never omits %s", async (line, name) => {
  const program = parseCommand(line);
  writeFiles(program.cwd, { [name]: "", "app/video.mp4": "" });
  for (const file of [name, "app/video.mp4"]) truncateSync(join(program.cwd, file), 2 ** 30);
  const { copy } = await confineScript(program, program.cwd);
  expect(copy?.omitted).toEqual(new Set([join(program.cwd, "app/video.mp4")]));
});

it("a debugged script starts in a copy, but runs its original code", async () => {
  const program = parseCommand("/bin/python3 -u node.py out.log");
  expect(await confineDebuggedScript(program, program.cwd)).toMatchObject({
    args: ["-u", join(program.cwd, "node.py"), "out.log"],
    copy: { codePaths: [], redirectsPython: false },
  });
});

it.each([
  ["node.py", ["/usr/bin/env", "python3"]],
  ["node.ts", ["/usr/bin/env", "-S NO_COLOR=1 deno run -A"]],
  ["start.sh", ["/bin/sh"]],
])("a copy of %s starts through its interpreter only if it cannot be executed", (name, interpreter) => {
  const script = join(createProject(FILES), name);
  chmodSync(script, 0o755);
  expect(planStartOfCopy(script, ["-v"])).toEqual({ file: script, args: ["-v"] });
  // Imitate a `noexec` mount with a non-executable file. `access` cannot tell the difference.
  chmodSync(script, 0o644);
  const { file, args } = planStartOfCopy(script, ["-v"]);
  expect([file, ...args]).toEqual([...interpreter, script, "-v"]);
});
