/** A report draws the messages that a failure depended on, and lists the code of the node that wrote them. */
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { readTrace } from "@gossip-glomers/trace/store";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers } from "../utils/glomers.ts";
import { readFindings } from "../utils/wording.ts";

async function runScript(files: Record<string, string>, options: string, script: readonly string[]) {
  const project = createProject(files);
  const flags = script.flatMap((line) => ["--at", line]);
  const { code, out } = await glomers(project, "test", ...options.split(" "), "--seed", "1", ...flags);
  expect(code).toBe(exitCode.invalid);
  const [finding] = await readFindings(project);
  const sent = readTrace(join(project, "store/latest")).events.filter((event) => event.kind === "send");
  return { out, finding, steps: finding?.story.steps ?? [], sent };
}

/** n0 serves every request, and keeps only the first value that is written. */
function writeRegister(forward: string): Record<string, string> {
  const code = `import { createInterface } from "node:readline";
const values = [];
const send = (src, dest, body) => console.log(JSON.stringify({ src, dest, body }));
const reply = (request, body) => send(request.dest, request.src, { ...body, in_reply_to: request.body.msg_id });
function apply({ type, value }) {
  if (type === "read") return { type: "read_ok", value: values[0] };
  values.push(value);
  return { type: "write_ok" };
}
createInterface({ input: process.stdin }).on("line", (line) => {
  const message = JSON.parse(line);
  const { src, dest, body } = message;
  if (body.type === "init") reply(message, { type: "init_ok" });
  else if (dest !== "n0") ${forward};
  else reply(body.request ?? message, apply(body.request?.body ?? body));
});`;
  return { "node.mjs": code };
}

test.each([
  ["a reply in a follower's name", 'send(dest, "n0", { type: "forward", request: message })', ["n0", "n0"]],
  ["a request in a client's name", 'send(src, "n0", body)', ["n1", "n2"]],
])("%s is attributed to its writer", async (_, forward, writers) => {
  const script = ["0s n0 write [0 1]", "1s n1 write [0 2]", "2s n2 read [0 nil]"];
  const { out, steps, sent } = await runScript(
    writeRegister(forward),
    "-w lin-kv --module node.mjs --node-count 3",
    script,
  );
  expect(sent.flatMap(({ writer }) => writer ?? []).slice(0, 2)).toEqual(writers);
  expect(steps.find(({ isWrong }) => isWrong)?.node).toBe("n0");
  expect(steps.filter(({ to }) => to === "n0").map(({ node }) => node)).toEqual(["n1", "n2"]);
  expect(steps[0], "the write of the stale value").toMatchObject({ role: "request", operation: 0 });
  expect(out).toContain("values[0]");
});

test("a blocked handler's call is drawn with its reply, and its code is quoted from sys.path", async () => {
  const main = `import os, sys
sys.path.insert(0, os.path.join(os.path.dirname(__file__), "lib"))
import counter
counter.run()`;
  const counter = `import json, sys, threading
def send(src, dest, body):
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)
def handle(message):
    if message["body"]["type"] == "init":
        send("n0", message["src"], {"type": "init_ok", "in_reply_to": 1})
        return
    send("n0", "seq-kv", {"type": "read", "key": "sum", "msg_id": 1})
    threading.Event().wait(
        timeout=None,
    )
def run():
    for line in sys.stdin:
        handle(json.loads(line))`;
  const files = { "main.py": main, "lib/counter.py": counter };
  const { out, finding, steps } = await runScript(files, "-w g-counter --module main.py --node-count 1", [
    "0s n0 add 1",
  ]);
  expect(finding?.story.phrases.headline.id).toBe("handler-blocked");
  expect(steps.flatMap(({ to }) => to ?? [])).toEqual(["seq-kv", "n0"]);
  expect(out).toContain("wait(timeout=None)");
});
