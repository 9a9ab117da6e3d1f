/** Runs the steps of the workflow in docs/reference/ci.md, as GitHub's runner would. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { documents, root } from "@gossip-glomers/site/documents";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";

const page = documents.find(({ path }) => path === "docs/reference/ci.md")?.text ?? "";
const steps: readonly { readonly run?: string }[] = parse(/```yaml\n(.*?)```/s.exec(page)?.[1] ?? "").jobs
  .challenges.steps;

const NODE = `require("node:readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const echo = body.echo && process.env.PREFIX + body.echo;
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + "_ok", in_reply_to: body.msg_id, echo } }));
});`;

/** Creates a fake copy of this repository. It links to the current build, so no step needs the network. */
function createOrigin(folder: string): void {
  cpSync(join(root, ".github/actions"), join(folder, ".github/actions"), { recursive: true });
  mkdirSync(join(folder, "tooling"));
  symlinkSync(join(root, "tooling/tester"), join(folder, "tooling/tester"));
  const script = "git init && git add . && git -c user.name=a -c user.email=a@example.com commit -m origin";
  expect(spawnSync("sh", ["-c", script], { cwd: folder, env: { PATH: process.env.PATH } }).status).toBe(0);
}

test.each([
  ["passes a correct node", "", 0, []],
  ["fails a wrong node, and annotates its line", "x", 1, ["::error file=first.cjs,line=4"]],
])("the workflow %s", (_, PREFIX, code, annotations) => {
  const home = realpathSync(mkdtempSync(join(tmpdir(), "glomers-workflow-")));
  onTestFinished(() => rmSync(home, { recursive: true }));
  createOrigin(join(home, "origin"));
  const cwd = join(home, "checkout");
  mkdirSync(cwd);
  writeFileSync(join(cwd, "first.cjs"), NODE);
  writeFileSync(
    join(cwd, "glomers.json"),
    JSON.stringify({ parts: { 1: { module: "first.cjs", env: { PREFIX } } } }),
  );

  const env = {
    PATH: process.env.PATH,
    HOME: home,
    GITHUB_ACTIONS: "true",
    GITHUB_WORKSPACE: cwd,
    // If the address is not replaced below, the test fails instead of cloning over the network.
    GIT_ALLOW_PROTOCOL: "file",
  };
  const commands = steps.flatMap(
    ({ run }) => run?.replace(/^(git clone.*) \S+ (\S+)$/, "$1 ../origin $2") ?? [],
  );
  const results = commands.map((command) =>
    spawnSync("bash", ["-ec", command], { cwd, env, encoding: "utf8" }),
  );
  expect(results.map(({ status }) => status)).toEqual([0, 0, code]);
  expect(results.at(-1)?.stderr.match(/^::error file=[^,]*,line=\d+/gm) ?? []).toEqual(annotations);
});
