import { expect, it } from "vitest";
import { FrameTable, findCall, type Stack } from "./frames.ts";
import { Senders, SourceReader } from "./senders.ts";

const TEXT = `fn send(body: Body) { println!("{}", encode(body)) }
fn handle(é: Message) { if é.is_read() { send(ReadOk) } else { send(Broadcast) } }
fn serve(node: Node) { for m in input { send(node.reply(m)) } }
fn main() { serve(Broadcast { messages }) }
#[derive(Serialize)]
enum Body { #[serde(rename = "values")]
  ReadOk }`;

const LIBRARY_TEXT = `//! Reads and writes messages: one JSON object per line, on stdin and stdout. Log to stderr.
fn cas(&self) { self.call(json!({ "type": "cas" })) }`;

/** As std prints them. The columns count bytes. */
const BACKTRACES = {
  write: "   0:     0x5581c - std::io::stdio::_print\n      at /rustc/1/library/std/src/io/stdio.rs:1276:5\n",
  send: "   0:     0x55 - node::send\n      at /node/src/main.rs:1:23\n",
  read: "   0:     0x55 - node::handle\n      at /node/src/main.rs:2:44\n",
  inlinedBroadcast:
    "   0:     0x55 - node::send\n      at src/main.rs:1:23\n      node::handle\n      at src/main.rs:2:66\n",
  serve: "   0:     0x55 - node::serve\n      at /node/src/main.rs:3:41\n",
  main: "   0:     0x55 - node::main\n      at /node/src/main.rs:4:13\n",
  derived: "   0:     0x55 - node::serialize\n      at /node/src/main.rs:5:10\n",
  merged: "   0:     0x55 - node::handle\n      at /node/src/main.rs:0\n",
  templateCas: "   0:     0x55 - node::Kv::cas\n      at /node/src/lib.rs:2:22\n",
  ownCas: "   0:     0x55 - kv::Kv::cas\n      at /node/kv/src/lib.rs:2:22\n",
  runtime: "   0:     0x55 - tokio::runtime::Runtime::block_on\n",
};

const sources = new Map([
  ["/node/src/main.rs", { file: "src/main.rs", text: TEXT }],
  ["/node/src/lib.rs", { file: "src/lib.rs", text: LIBRARY_TEXT }],
  ["/node/kv/src/lib.rs", { file: "kv/src/lib.rs", text: LIBRARY_TEXT.replace(/.*/, "//! My client.") }],
]);
const table = new FrameTable({ root: "/node", sources }, (index) => Object.values(BACKTRACES)[index] ?? "");

const reader = new SourceReader(sources.values());

function toStack(...names: (keyof typeof BACKTRACES)[]) {
  return table.resolve(names.map((name) => Object.keys(BACKTRACES).indexOf(name)));
}

const toMessage = (type: string): string => `{"body":{"type":"${type}"}}\n`;

it("names the caller of a helper, also if the helper was inlined", () => {
  const handler = { file: "src/main.rs", line: 2 };
  expect(new Senders(reader).find(toMessage("read_ok"), toStack("write", "send", "read"))).toEqual(handler);
  expect(new Senders(reader).find(toMessage("broadcast"), toStack("write", "inlinedBroadcast"))).toEqual(
    handler,
  );
});

it("knows a variant by the name that serde gives it", () => {
  expect(new Senders(reader).find(toMessage("values"), toStack("send", "read"))?.line).toBe(2);
});

it("names no line of a loop that writes replies, even if the node's struct is named like a message", () => {
  const senders = new Senders(reader);
  const stack = toStack("write", "send", "serve", "main");
  expect(senders.find(toMessage("init_ok"), stack)).toBeUndefined();
  expect(senders.find(toMessage("broadcast"), stack)).toBeUndefined();
});

it("names no line for a write of two messages", () => {
  expect(new Senders(reader).find(toMessage("read_ok").repeat(2), toStack("send", "read"))).toBeUndefined();
});

it("takes the caller's line for generated code, and for code that several lines share", () => {
  expect(findCall(toStack("write", "derived", "merged", "serve"))?.source.line).toBe(3);
});

it("has no line for a thread that is in the runtime, between tasks", () => {
  expect(findCall(toStack("write", "runtime", "main"))).toBeUndefined();
});

it("names the user's call for a message that the template's library has built, or else no line", () => {
  const find = (stack: Stack) => new Senders(reader).find(toMessage("cas"), stack);
  expect(find(toStack("write", "templateCas", "read", "main"))).toEqual({ file: "src/main.rs", line: 2 });
  expect(find(toStack("write", "templateCas"))).toBeUndefined();
  expect(find(toStack("write", "ownCas", "read"))).toEqual({ file: "kv/src/lib.rs", line: 2 });
});

it("takes the user's call for a thread that is in the template's library", () => {
  expect(findCall(toStack("templateCas", "serve"))?.source).toMatchObject({ file: "src/main.rs", line: 3 });
});
