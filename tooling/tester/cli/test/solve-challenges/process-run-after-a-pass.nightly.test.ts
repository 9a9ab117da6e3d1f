/**
 * A program that passes in virtual time is rerun as a process. That run must reach code that fails only on
 * the real runtime.
 */
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { glomers } from "../utils/glomers.ts";
import { echoNode } from "../utils/javascript-programs.ts";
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

it("a pass warns if Node refuses a file that starts itself", async () => {
  const folder = createProject({ "main.ts": `#!/usr/bin/env node\n${echoNode("enum Kind {}")}` });
  const { code, out } = await glomers(folder, "challenges", "1", "--module", "main.ts", "--json");
  const warning = { kind: "own-start", severity: "warning", cause: expect.stringContaining("enum") };
  expect([code, JSON.parse(out).tests[0].findings]).toMatchObject([0, [warning]]);
});
