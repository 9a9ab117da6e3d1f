import { join } from "node:path";
import { PARTS } from "@gossip-glomers/challenges";
import type { Subject } from "@gossip-glomers/engine";
import { locateRecord, rememberPrograms } from "@gossip-glomers/programs/find/remembered";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { describeReplacement, findReplacement, listRecordEntries } from "./replacement.ts";

const NODE = `import json, sys
for line in sys.stdin:
    body = json.loads(line)["body"]
    reply = {"init": "init_ok", "topology": "topology_ok", "broadcast": "broadcast_ok", "read": "read_ok"}
    print(json.dumps({"type": reply[body["type"]], "in_reply_to": body["msg_id"]}))
`;

const MODULE: Subject = { kind: "module", file: "node.py", args: [] };
const PROCESS: Subject = { kind: "bin", file: "python3 node.py", args: [] };

function createFolder(files: Files = { "node.py": NODE }) {
  const directory = createProject(files);
  const place = { directory, env: { XDG_STATE_HOME: join(directory, ".state") } };

  /** Remembers a program as `challenges` does, and returns the line that it prints. */
  async function name(id: string, entry: Subject): Promise<string | null> {
    const parts = PARTS.filter((part) => part.id === id);
    const replacement = await findReplacement({ program: { entry }, parts }, place);
    rememberPrograms(listRecordEntries(parts, entry), place);
    return replacement && describeReplacement(replacement, "glomers").join(" ");
  }
  return { place, name };
}

it("a --bin that ends virtual time names the parts, and the command that brings them all back", async () => {
  const { name } = createFolder();
  expect(await name("3a", PROCESS)).toBe(
    "Remembered: this folder now tests this program on 3a, 3b, 3c, 3d and 3e, in real time. " +
      "To undo that: glomers challenges 3a --module node.py",
  );
  expect(await name("3a", MODULE)).toContain(
    "now tests this program on 3a, 3b, 3c, 3d and 3e, in virtual time.",
  );
});

it("nothing is said if each part keeps its program", async () => {
  const { name } = createFolder();
  expect(await name("3a", { ...MODULE, file: "./node.py" })).toBeNull();
  expect(await name("3a", PROCESS)).not.toBeNull();
  expect(await name("3a", PROCESS)).toBeNull();
  expect(await name("3b", PROCESS)).toBeNull();
});

it("new arguments are announced too", async () => {
  const { name } = createFolder();
  await name("3d", { ...MODULE, args: ["--tree"] });
  expect(await name("3d", MODULE)).toMatch(
    /To undo that: glomers challenges 3d --module node\.py -- --tree$/,
  );
});

it("nothing is said if no part had a program, or if glomers.json decides", async () => {
  expect(await createFolder({ "node.c": "" }).name("3a", PROCESS)).toBeNull();
  const config = JSON.stringify({ parts: { 3: { module: "node.py" } } });
  expect(await createFolder({ "node.py": NODE, "glomers.json": config }).name("3a", PROCESS)).toBeNull();
});

it("an invalid glomers.json does not stop a named program", async () => {
  expect(await createFolder({ "node.py": NODE, "glomers.json": "{" }).name("3a", PROCESS)).toBeNull();
});

it("the record is offered for deletion if no one command restores every part", async () => {
  const { place, name } = createFolder();
  await name("3a", MODULE);
  await name("3b", { ...MODULE, args: ["--tree"] });
  // Restoring 3a's old program would also assign it to 3c, 3d and 3e. Those parts used 3b's program.
  expect(await name("3a", PROCESS)).toBe(
    "Remembered: this folder now tests this program on 3a, 3c, 3d and 3e, in real time. " +
      `To forget every program named here: rm ${locateRecord(place)}`,
  );
});

const GO_MAIN = "package main\nfunc main() {}";

it.each<[first: string, second: string, isSame: boolean, files: Files]>([
  ["app/node.mjs", "app", true, { "app/node.mjs": "" }],
  ["app/other.mjs", "app", false, { "app/node.mjs": "", "app/other.mjs": "" }],
  ["app/deleted.mjs", "app", false, { "app/node.mjs": "" }],
  ["app", "app/main.go", true, { "app/main.go": GO_MAIN, "app/store.go": "package main" }],
  ["app/a.go", "app/b.go", false, { "app/a.go": GO_MAIN, "app/b.go": GO_MAIN }],
])("%s and %s are the same program: %s", async (first, second, isSame, files) => {
  const { name } = createFolder(files);
  await name("3a", { ...MODULE, file: first });
  const notice = await name("3a", { ...MODULE, file: second });
  expect(notice === null).toBe(isSame);
});
