/** Repeats the run shown in the README's picture. `--update` redraws the picture. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";
import { drawTerminal } from "./figures/terminal.ts";
import { createReadersProject } from "./run-pages.ts";
import { runProgram } from "./run-program.ts";

/** A first attempt at unique ids: every node counts from 1. Its lines are short, so that the picture fits a phone. */
const NODE = `import { type Node, uniqueIds } from "@gossip-glomers/protocol";

export function server(node: Node): void {
  let id = 0;
  node.serve(uniqueIds, {
    generate() {
      id += 1;
      return { id };
    },
  });
}
`;

const COLUMNS = 72;

/** A pipe has no width of its own. */
const SET_COLUMNS = `--import=data:text/javascript,process.stdout.columns=${COLUMNS}`;

const COMMAND = "challenges 2 --seed 1";

const TITLE = "glomers explains why a node fails challenge 2: two nodes returned the same ID";

const { scratch, env } = createReadersProject();

test("the README's picture shows the report of its run", async () => {
  const bin = join(root, "tooling/glomers/dist/bin.js");
  const folder = join(scratch, "unique-ids");
  await runProgram(process.execPath, [bin, "new", folder, "--library", "-w", "unique-ids"], {
    cwd: scratch,
    env,
  });
  writeFileSync(join(folder, "server.ts"), NODE);
  const { code, stdout } = await runProgram(process.execPath, [SET_COLUMNS, bin, ...COMMAND.split(" ")], {
    cwd: folder,
    env: { ...env, FORCE_COLOR: "1", NO_COLOR: undefined },
  });
  expect(code, stdout).toBe(1);

  // Keep only the report. Earlier lines show progress, and later lines contain paths.
  const lines = stdout.split("\n");
  const first = lines.findIndex((line) => stripVTControlCharacters(line).startsWith("✗ 2"));
  const closing = lines.findIndex((line) => line.startsWith("Challenge 2 failed"));
  const picture = drawTerminal(TITLE, [`$ glomers ${COMMAND}`, ...lines.slice(first, closing - 1)]);
  await expect(picture).toMatchFileSnapshot(join(root, "docs/pictures/failure.svg"));
});
