/**
 * A program that passes in virtual time is rerun as a process. That run must reach code that fails only on
 * the real runtime.
 */
import { appendFileSync, readFileSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { FULL_COPY, QUICK_COPY } from "@gossip-glomers/programs/inputs/plan-copy";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { glomers, glomersInChild } from "../utils/glomers.ts";
import { echoNode } from "../utils/javascript-programs.ts";
import { canTest } from "../utils/languages.ts";
import { writeServer } from "../utils/move-to-real-time.ts";

/** Only a process has a `PATH`. */
const BROKEN_RETRY = `import { createInterface } from "node:readline";
const values = new Set();
const timers = new Map();
let peers = [];
let lastId = 0;
const send = (src, dest, body) => console.log(JSON.stringify({ src, dest, body }));
function deliver(src, dest, message) {
  send(src, dest, { type: "tell", message, msg_id: ++lastId });
  timers.set(lastId, setTimeout(() => {
    if (process.env.PATH) throw new Error("the retry is broken");
    deliver(src, dest, message);
  }, 500));
}
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (body.type === "tell_ok") return clearTimeout(timers.get(body.in_reply_to));
  if (body.type === "init") peers = body.node_ids.filter((id) => id !== dest);
  if ("message" in body) values.add(body.message);
  if (body.type === "broadcast") for (const peer of peers) deliver(dest, peer, body.message);
  const messages = body.type === "read" ? [...values] : undefined;
  send(dest, src, { type: body.type + "_ok", in_reply_to: body.msg_id, messages });
});`;

/** Processes share their working directory, so only the first can create the folder. */
const CREATES_FOLDER = `package main

import (
	"encoding/json"
	"log"
	"os"
	"strconv"
)

func main() {
	if err := os.Mkdir("logs", 0o755); err != nil {
		log.Fatal(err)
	}
	decoder := json.NewDecoder(os.Stdin)
	for count := 0; ; count++ {
		var request struct {
			Src, Dest string
			Body      map[string]any
		}
		if decoder.Decode(&request) != nil {
			return
		}
		reply := map[string]any{"type": request.Body["type"].(string) + "_ok", "in_reply_to": request.Body["msg_id"]}
		if request.Body["type"] == "generate" {
			reply["id"] = request.Dest + "-" + strconv.Itoa(count)
		}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"src": request.Dest, "dest": request.Src, "body": reply})
	}
}
`;

it("a part with partitions fails for an error that only a lost message reaches", async () => {
  const folder = createProject({ "node.mjs": BROKEN_RETRY });
  const { code, out } = await glomers(folder, "challenges", "3c", "--module", "node.mjs", "--seed", "1");
  expect(out).toContain("the retry is broken");
  expect(code).toBe(1);
});

it("a server whose nodes share a realm fails for an error that only Node's own timers cause", async () => {
  const server =
    writeServer(`if ("_idleTimeout" in setTimeout(() => {}, 1)) throw new Error("this timer is real");
    return { echo: request.echo };`);
  const folder = createProject({ "server.mjs": server });
  const { code, out } = await glomers(folder, "challenges", "1", "--module", "server.mjs", "--seed", "1");
  expect(out).toContain("this timer is real");
  expect(code).toBe(1);
});

const PANICS_NATIVELY = CREATES_FOLDER.replace('"log"', '"runtime"').replace(
  /if err := os\.Mkdir[^}]*/,
  'if runtime.GOOS != "js" { panic("only as a process") ',
);

it.skipIf(!hasGo).each([
  ["uses a file", CREATES_FOLDER, "mkdir logs: file exists"],
  ["uses no file", PANICS_NATIVELY, "only as a process"],
])("Go that %s must start as a process", { timeout: GO_BUILD_TIMEOUT_MS }, async (_, source, error) => {
  const folder = createProject({ "main.go": source });
  const { code, out } = await glomers(folder, "challenges", "2", "--module", "main.go", "--seed", "1");
  expect(out).toContain(error);
  expect(code).toBe(1);
});

/**
 * This node writes only when run in a scratch folder. A write in virtual time would move the run to real
 * time.
 */
const WRITES_AS_PROCESS = `import json, os, sys
PATHS = ["data/a.txt", "../b.txt", os.path.expanduser("~/c.txt"), os.path.dirname(os.path.abspath(__file__)) + "/d.txt"]
for path in PATHS:
    assert open(path).read() == "mine"
    if "glomers-run-" in os.environ["HOME"]:
        open(path, "w").write("overwritten")
if "glomers-run-" in os.environ["HOME"] and len(sys.argv) > 1:
    sys.exit("ValueError: these are not my folders")
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "echo": body.get("echo"), "in_reply_to": body["msg_id"]}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
`;

it.skipIf(!canTest("python3")).each([
  ["reads its files, and changes only their copies", [], /^(?![\s\S]*not tested)/],
  ["that does not start among the copies leaves the pass unconfirmed", ["--", "exit"], /not\s+tested/],
])("a process in Python %s", async (_, args, note) => {
  const files = { "mine/data/a.txt": "mine", "b.txt": "mine", "home/c.txt": "mine", "mine/d.txt": "mine" };
  const root = createProject({ ...files, "mine/echo.py": WRITES_AS_PROCESS });
  const words = ["challenges", "1", "--module", "echo.py", ...args];
  const { code, out } = await glomersInChild({ HOME: join(root, "home") }, join(root, "mine"), ...words);
  expect([code, out]).toEqual([0, expect.stringMatching(note)]);
  for (const file of Object.keys(files)) expect(readFileSync(join(root, file), "utf8")).toBe("mine");
});

/** As a process, this node silently gives wrong answers if `table.bin` is missing or it gets an argument. */
const LISTS_ITS_FOLDER = `import json, os, sys
has_table = any(name.endswith("bin") for name in os.listdir())
is_wrong = not has_table or (len(sys.argv) > 1 and "glomers-run-" in os.environ["HOME"])
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "echo": "" if is_wrong else body.get("echo"), "in_reply_to": body["msg_id"]}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
`;

it.skipIf(!canTest("python3")).each([
  ["is not blamed for a file that has not fit", [], 0],
  ["still fails if it does so with all its files", ["--", "wrong"], 1],
])("a process with a partial copy %s", async (_, args, expectedCode) => {
  const folder = createProject({ "echo.py": LISTS_ITS_FOLDER, "table.bin": "" });
  truncateSync(join(folder, "table.bin"), QUICK_COPY.maxBytes + 1);
  const { code, out } = await glomersInChild({}, folder, "challenges", "1", "--module", "echo.py", ...args);
  expect([code, out]).toEqual([expectedCode, expect.stringContaining("process")]);
});

const READS_END_OF_TABLE = LISTS_ITS_FOLDER.replace(
  /^has_table = .*/m,
  `table = open(max(os.listdir(), key=os.path.getsize), "rb")
table.seek(-1, os.SEEK_END)
has_table = table.read() == b"!"`,
);

it.skipIf(!canTest("python3")).each([
  ["lists", LISTS_ITS_FOLDER],
  ["reads", READS_END_OF_TABLE],
])("a correct node passes if it %s a file that fits into no copy", async (_, program) => {
  const folder = createProject({ "echo.py": program, "table.bin": "" });
  truncateSync(join(folder, "table.bin"), FULL_COPY.maxBytes);
  appendFileSync(join(folder, "table.bin"), "!");
  const { code, out } = await glomersInChild({}, folder, "challenges", "1", "--module", "echo.py");
  expect(code, out).toBe(0);
});

it("a pass warns if Node refuses a file that starts itself", async () => {
  const folder = createProject({ "main.ts": `#!/usr/bin/env node\n${echoNode("enum Kind {}")}` });
  const { code, out } = await glomers(folder, "challenges", "1", "--module", "main.ts", "--json");
  const warning = { kind: "own-start", severity: "warning", cause: expect.stringContaining("enum") };
  expect([code, JSON.parse(out).tests[0].findings]).toMatchObject([0, [warning]]);
});
