/** Repeats the run behind the README's picture. `--update` draws what it gives now. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { canTest } from "@gossip-glomers/config/languages";
import { expect, test } from "vitest";
import { root } from "./documents.ts";
import { drawTerminal } from "./figures/terminal.ts";
import { createProject } from "./run-pages.ts";
import { runProgram } from "./run-program.ts";

/** A first attempt at broadcast, which never resends. Its lines are short, so that the picture fits a phone. */
const NODE = `from maelstrom import peers, send, serve

received_messages = []


def handle(body, src):
    if body["type"] == "topology":
        return {"type": "topology_ok"}
    if body["type"] == "read":
        return {"type": "read_ok", "messages": received_messages}
    value = body["message"]
    received_messages.append(value)
    if body["type"] == "broadcast":
        for peer in peers:
            send(peer, {"type": "tell", "message": value})
        return {"type": "broadcast_ok"}


serve(handle)
`;

const COLUMNS = 65;

/** A pipe has no width of its own. */
const SET_COLUMNS = `--import=data:text/javascript,process.stdout.columns=${COLUMNS}`;

const COMMAND = "challenges 3c --seed 1";

const TITLE =
  "glomers explains why a node fails challenge 3c: a partition dropped a message that was never resent";

const { scratch, env } = createProject();

test.skipIf(!canTest("python3"))("the README's picture shows the report of its run", async () => {
  const bin = join(root, "tooling/glomers/dist/bin.js");
  const folder = join(scratch, "gossip");
  await runProgram(process.execPath, [bin, "new", folder, "--lang", "python", "-w", "broadcast"], {
    cwd: scratch,
    env,
  });
  writeFileSync(join(folder, "node.py"), NODE);
  const { code, stdout } = await runProgram(process.execPath, [SET_COLUMNS, bin, ...COMMAND.split(" ")], {
    cwd: folder,
    env: { ...env, FORCE_COLOR: "1", NO_COLOR: undefined },
  });
  expect(code, stdout).toBe(1);

  // The lines before the report are progress, and those after it have paths.
  const lines = stdout.split("\n");
  const first = lines.findIndex((line) => stripVTControlCharacters(line).startsWith("✗ 3c"));
  const closing = lines.findIndex((line) => line.startsWith("Challenge 3c failed"));
  const picture = drawTerminal(TITLE, [`$ glomers ${COMMAND}`, ...lines.slice(first, closing - 1)]);
  await expect(picture).toMatchFileSnapshot(join(root, "docs/pictures/failure.svg"));
});
