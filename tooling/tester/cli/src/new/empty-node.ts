/**
 * Renders the node for `glomers new --empty`: one handler per request type, each with an example request and
 * reply. Handlers return error 10, "not supported", until the user implements them.
 */

import type { TemplateName } from "@gossip-glomers/programs/templates";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { getContractName } from "@gossip-glomers/templates/contract-name";
import { type Field, REQUESTS, type Request } from "./requests.ts";

type RenderNode = (title: string, requests: readonly Request[], workload: WorkloadName) => string;

const RENDERERS: { readonly [name in TemplateName]: RenderNode } = {
  js: (title, requests) => renderScript(title, requests, "mjs"),
  ts: (title, requests) => renderScript(title, requests, "ts"),
  python: renderPython,
  go: renderGo,
  ruby: renderRuby,
  rust: renderRust,
  library: renderServer,
};

export function renderEmptyNode(language: TemplateName, workload: WorkloadName): string {
  return RENDERERS[language](`A node for ${workload}, made by glomers new.`, REQUESTS[workload], workload);
}

/** @param prefix - the indentation and the comment marker of each line */
function renderComment({ type, fields, reply, task }: Request, prefix: string): string {
  const example = Object.fromEntries(fields.map(({ name, example }) => [name, example]));
  const lines = [
    `Request: ${JSON.stringify({ type, ...example })}`,
    `Reply:   ${JSON.stringify({ type: `${type}_ok`, ...reply })}`,
    task === null ? "Using this information is optional." : `TODO: ${task}`,
  ];
  return lines.map((line) => `${prefix} ${line}`).join("\n");
}

function describeGap({ type }: Request): string {
  return `the ${type} handler is not implemented`;
}

/** Returns the fields of an object literal. JavaScript and Ruby leave the keys unquoted. */
function renderReply(request: Request, quoteKey: (key: string) => string = JSON.stringify): string {
  const body =
    request.task === null
      ? { type: `${request.type}_ok` }
      : { type: "error", code: 10, text: describeGap(request) };
  const fields = Object.entries(body).map(([key, value]) => `${quoteKey(key)}: ${JSON.stringify(value)}`);
  return fields.join(", ");
}

function renderScript(title: string, requests: readonly Request[], extension: "mjs" | "ts"): string {
  const renderParameter = (fields: readonly Field[]): string => {
    if (fields.length === 0) return "";
    const pattern = `{ ${fields.map(({ name }) => name).join(", ")} }`;
    const type = `{ ${fields.map(({ name, tsType }) => `${name}: ${tsType}`).join("; ")} }`;
    return extension === "ts" ? `${pattern}: ${type}` : pattern;
  };
  const handlers = requests.map(
    (request) => `  ${request.type}(${renderParameter(request.fields)}) {
${renderComment(request, "    //")}
    return { ${renderReply(request, String)} };
  },`,
  );
  return `#!/usr/bin/env node
/**
 * ${title} A handler receives a message's body and sender, and returns the reply.
 * It may be async. README.md shows how to use these imports. Log with console.error.
 */
import { every, linKv, node, RpcError, rpc, send, seqKv, serve } from "./maelstrom.${extension}";

serve({
${handlers.join("\n\n")}
});
`;
}

/**
 * For these workloads, the library can narrow values from JSON to numbers. Users can then store them in a
 * `Set<number>`.
 */
const NARROWED_WORKLOADS: ReadonlySet<WorkloadName> = new Set(["broadcast", "g-set", "kafka"]);

function renderNarrowing(contract: string): string {
  return `
// Maelstrom sends only numbers, so narrow the type from JSON to number. Any other value gets an error reply.
const workload = narrowValues(${contract}, (value) => typeof value === "number");
`;
}

function renderServer(title: string, requests: readonly Request[], workload: WorkloadName): string {
  const contract = getContractName(workload);
  const isNarrowed = NARROWED_WORKLOADS.has(workload);
  const handlers = requests.map((request) => {
    const names = request.fields.map(({ name }) => name);
    const parameter = names.length === 0 ? "" : `{ ${names.join(", ")} }`;
    const lines = [`    ${request.type}(${parameter}) {`, renderComment(request, "      //")];
    if (request.task !== null) lines.push(`      throw RpcError.notSupported("${describeGap(request)}");`);
    return [...lines, "    },"].join("\n");
  });
  return `/**
 * ${title} A handler may be async, and returns the fields of its reply, without
 * \`type\`. README.md covers custom messages, RPCs, timers and the key-value stores.
 */
import { ${contract}, type Node, ${isNarrowed ? "narrowValues, " : ""}RpcError } from "@gossip-glomers/protocol";
${isNarrowed ? renderNarrowing(contract) : ""}
/** Sets up one node. Keep its state in this function, so that a unit test can run several nodes in one process. */
export function server(node: Node): void {
  node.serve(${isNarrowed ? "workload" : contract}, {
${handlers.join("\n\n")}
  });
}
`;
}

function renderPython(title: string, requests: readonly Request[]): string {
  // Return the error through `not_written`, so that the user only has to replace one line. Ruff would format
  // an inline error as five lines.
  const renderResult = (request: Request): string =>
    request.task === null ? `{${renderReply(request)}}` : "maelstrom.not_written(body)";
  const branches = requests.map(
    (request) => `    if body["type"] == "${request.type}":
${renderComment(request, "        #")}
        return ${renderResult(request)}`,
  );
  return `#!/usr/bin/env python3
"""${title}

Handlers can use maelstrom.node_id, .peers, .send(dest, body) and .every(seconds, task), and await
maelstrom.rpc(dest, body), .lin_kv.read(key), .write and .cas. README.md has an example. Log to stderr.
"""

import maelstrom


async def handle(body, src):
    """Returns the body of the reply, or None."""
${branches.join("\n\n")}

    return maelstrom.unknown(body)


maelstrom.serve(handle)
`;
}

function renderRuby(title: string, requests: readonly Request[]): string {
  const branches = requests.map(
    (request) => `  when '${request.type}'
${renderComment(request, "    #")}
    { ${renderReply(request, String).replaceAll('"', "'")} }`,
  );
  return `#!/usr/bin/env ruby
# frozen_string_literal: true

# ${title} The block returns the body of the reply, or nil.
# It can use $id, $peers, send_message, rpc, every, LIN_KV and SEQ_KV: README.md has an example. Log with warn.
# Handlers run concurrently, so protect shared state with a Mutex.
require_relative 'maelstrom'

serve do |body, _src|
  case body['type']
${branches.join("\n")}
  else unknown(body)
  end
end
`;
}

function renderRust(title: string, requests: readonly Request[]): string {
  const arms = requests.map(
    (request) => `        "${request.type}" => {
${renderComment(request, "            //")}
${renderRustReply(request)}
        }`,
  );
  return `//! ${title} The closure returns the body of the reply, if any.
//! It can use node.id, .peers, .send, .rpc, .every and .kv: README.md has an example. Log with eprintln!.
//! Handlers run concurrently, so protect shared state with a Mutex.
use node::{unknown, Node};
use serde_json::json;

fn main() {
    let node = Node::init();
    node.serve(|body, _src| match body["type"].as_str().unwrap() {
${arms.join("\n")}
        _ => unknown(body),
    });
}
`;
}

/**
 * Uses two statements for the error, because rustfmt would wrap a single long one differently depending on
 * its length.
 */
function renderRustReply(request: Request): string {
  const indentation = " ".repeat(12);
  if (request.task === null) return `${indentation}Ok(Some(json!({ ${renderReply(request)} })))`;
  return `${indentation}let text = "${describeGap(request)}";
${indentation}Ok(Some(json!({ "type": "error", "code": 10, "text": text })))`;
}

function renderGo(title: string, requests: readonly Request[]): string {
  const parsesBodies = requests.some(({ fields }) => fields.length > 0);
  return `// ${title}
//
// A handler ends with: return n.Reply(msg, map[string]any{"type": "…_ok"})
// It can use n.ID(), n.NodeIDs(), n.Send, n.SyncRPC, n.Every and maelstrom.NewSeqKV(n): README.md has an
// example. Log with log.Printf.
// Handlers run concurrently, so protect shared state with a lock.
package main

import (
${parsesBodies ? '\t"encoding/json"\n' : ""}\t"log"

\tmaelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
\tn := maelstrom.NewNode()

${requests.map(renderGoHandler).join("\n\n")}

\tif err := n.Run(); err != nil {
\t\tlog.Fatal(err)
\t}
}
`;
}

function renderGoHandler(request: Request): string {
  const result =
    request.task === null
      ? `n.Reply(msg, map[string]any{${renderReply(request)}})`
      : `maelstrom.NewRPCError(maelstrom.NotSupported, "${describeGap(request)}")`;
  return `\tn.Handle("${request.type}", func(msg maelstrom.Message) error {
${renderGoParsing(request.fields)}${renderComment(request, "\t\t//")}
\t\treturn ${result}
\t})`;
}

function renderGoParsing(fields: readonly Field[]): string {
  if (fields.length === 0) return "";
  // Align the columns as gofmt would.
  const nameWidth = Math.max(...fields.map(({ name }) => name.length));
  const typeWidth = Math.max(...fields.map(({ goType }) => goType.length));
  const declarations = fields.map(({ name, goType }) => {
    const exportedName = name.charAt(0).toUpperCase() + name.slice(1);
    return `\t\t\t${exportedName.padEnd(nameWidth)} ${goType.padEnd(typeWidth)} \`json:"${name}"\``;
  });
  return `\t\tvar body struct {
${declarations.join("\n")}
\t\t}
\t\tif err := json.Unmarshal(msg.Body, &body); err != nil {
\t\t\treturn err
\t\t}
`;
}
