/** Code that should have run, or should have stored something, leaves no write to trace. A report lists it anyway. */
import { readFileSync } from "node:fs";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { findPythonOrWarn } from "@gossip-glomers/python/testing/python";
import { describeFact } from "@gossip-glomers/report/terminal";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, test } from "vitest";
import { fixture, glomers } from "../utils/glomers.ts";
import { script } from "../utils/lines-of-a-lost-value.ts";

/** Each node decodes the wrong field of `topology`, and registers `generate` after its main loop. */
const GO = `package main

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
)

type Body = map[string]any

var handlers = map[string]func(map[string]json.RawMessage) Body{}

func me() string { return "n0" }

func run() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var request struct {
			Src, Dest string
			Body      map[string]json.RawMessage
		}
		var kind string
		json.Unmarshal(lines.Bytes(), &request)
		json.Unmarshal(request.Body["type"], &kind)
		if handlers[kind] == nil {
			log.Fatalf("No handler for %s", lines.Bytes())
		}
		body := handlers[kind](request.Body)
		body["type"], body["in_reply_to"] = kind+"_ok", request.Body["msg_id"]
		json.NewEncoder(os.Stdout).Encode(Body{"src": request.Dest, "dest": request.Src, "body": body})
	}
}

func main() {
	values := []json.RawMessage{}
	var links map[string][]string
	handlers["init"] = func(map[string]json.RawMessage) Body { return Body{} }
	handlers["read"] = func(map[string]json.RawMessage) Body { return Body{"messages": values} }
	handlers["topology"] = func(body map[string]json.RawMessage) Body {
		json.Unmarshal(body["links"], &links)
		return Body{}
	}
	handlers["broadcast"] = func(body map[string]json.RawMessage) Body {
		values = append(values, body["message"])
		for _, peer := range links[me()] {
			log.Print(peer)
		}
		return Body{}
	}
	run()
	handlers["generate"] = func(map[string]json.RawMessage) Body { return Body{"id": 1} }
}
`;

const PYTHON = `import json, sys
values = []
links = {}
def topology(body):
    links.update(body.get("links", {}))
    return {}
def broadcast(body):
    values.append(body["message"])
    for peer in links.get("n0", []):
        print(peer, file=sys.stderr)
    return {}
handlers = {"init": lambda _: {}, "read": lambda _: {"messages": values}, "topology": topology, "broadcast": broadcast}
def run():
    for line in sys.stdin:
        request = json.loads(line)
        kind = request["body"]["type"]
        if kind not in handlers:
            raise Exception(f"No handler for {line}")
        body = {**handlers[kind](request["body"]), "type": kind + "_ok", "in_reply_to": request["body"]["msg_id"]}
        print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)
def main():
    run()
    handlers["generate"] = lambda _: {"id": 1}
main()
`;

const JAVASCRIPT = `import { answer, on, post, self } from "./wire.mjs";
const values = [];
const links = new Map();
on.read = (request) => answer(request, { messages: values });
on.topology = (request) => {
  const listed = request.body["links"];
  answer(request);
};
on.broadcast = (request) => {
  values.push(request.body.message);
  for (const peer of links.get(self.id) ?? []) post(peer, request.body);
  answer(request);
};`;

const LANGUAGES = [
  { file: "main.go", source: GO, isInstalled: hasGo },
  { file: "node.py", source: PYTHON, isInstalled: findPythonOrWarn() !== null },
  { file: "node.mjs", source: JAVASCRIPT, isInstalled: true },
];

describe.each(LANGUAGES)("$file", { timeout: GO_BUILD_TIMEOUT_MS }, ({ file, source, isInstalled }) => {
  const findLine = (text: string): number => source.split("\n").findIndex((line) => line.includes(text)) + 1;

  async function report(args: readonly string[]): Promise<string> {
    const project = createProject({
      [file]: source,
      "go.mod": "module node\n\ngo 1.19\n",
      "wire.mjs": readFileSync(fixture("lost-values/wire.mjs"), "utf8"),
    });
    const module = file.endsWith(".go") ? "." : file;
    const { code, out } = await glomers(project, "test", "--module", module, "--seed", "1", ...args);
    expect(code, out).not.toBe(0);
    return out.replace(/\s+/g, " ");
  }

  test.skipIf(!isInstalled)("an empty loop shows its collection, below the topology handler", async () => {
    const out = await report(script("broadcast", 2, "1s n0 broadcast 5"));
    expect(out).toMatch(/\["links"\]|get\("links"/);
    expect(out).toMatch(/for [^#/]*(#|\/\/) links = (nil|\{\})/);
  });

  // JavaScript reads no message until its top-level code has finished.
  test.skipIf(!isInstalled || file === "node.mjs")(
    "a missing handler lists the call that start-up was in, and names the registration",
    async () => {
      const out = await report(script("unique-ids", 1, "1s n0 generate"));
      const line = findLine('handlers["generate"]');
      const note = describeFact({ kind: "precedes-registration", file, line });
      expect(out).toContain(`${file}:${line - 1} run() ▲ ${note}`);
    },
  );
});
