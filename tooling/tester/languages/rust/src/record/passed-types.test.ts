import * as fc from "fast-check";
import { expect, it } from "vitest";
import { listPassedTypes } from "./passed-types.ts";
import { parseTokenTrees } from "./token-trees.ts";

/** @param body - has `@` before the call */
function passesReadOk(body: string): boolean {
  const text = `const FIRST: Payload = ReadOk;\nfn handle(reply: Message) {\n${body}\n}`;
  return listPassedTypes(parseTokenTrees(text.replace("@", "")), text.indexOf("@")).has("readok");
}

it.each([
  ["an argument", "node.@send(request, Payload::ReadOk { value })?;"],
  ["the receiver", 'Message { body: Body { payload: ReadOk } }\n.@send(out)\n.context("a")?;'],
  ["a variant in lower case", "@send(Body::read_ok { value });"],
  ["a chain of variables", 'let body = ReadOk; let text: Result<A, B> = encode(&body); @println!("{text}");'],
  ["a field", "match reply.payload { Read => { reply.payload = ReadOk; reply.@send(out)?; } }"],
  ["json!", 'let body = json!({ "type": "read_ok", "value": 1 }); @send(body)'],
  ["a raw string", '@println!(r#"{{"body":{{"type":"read_ok"}}}}"#);'],
  ["a string with escapes", '@println!("{{\\"type\\": \\"read_ok\\"}}");'],
  ["an arm without braces", "match kind { Add => send(AddOk), Read => @send(ReadOk), }"],
  [
    "an arm of select!",
    "tokio::select! { _ = tick() => {} m = rx.recv() => { let r = ReadOk; @send(r).await; } }",
  ],
  ["a variable that a closure captures", "let body = ReadOk; spawn(move || loop { @send(&body); });"],
  [
    "a variable from before a branch",
    "let body = ReadOk; if a { b(); } else { c(); } for p in peers { @send(&body) }",
  ],
  ["the condition of an if", "if let Err(error) = @send(ReadOk) { log(error); }"],
  ["the write before a newline", 'let r = ReadOk; to_writer(&mut out, &r)?; out.@write_all(b"\\n")?;'],
  ["the write before a flush", "to_writer(&mut out, &ReadOk)?; writeln!(out)?; out.@flush()?;"],
  [
    "code after brackets in literals",
    "let r = ReadOk; f('}', '\\'', \"}\"); /* } /* } */ } */ g::<'a>(); // }\n@send(r)",
  ],
])("finds the type in %s", (_, body) => {
  expect(passesReadOk(body)).toBe(true);
});

it.each([
  ["a helper that sends its parameter", '@println!("{}", encode(&reply));'],
  [
    "a loop that sends the result of a match",
    "for m in input { let r = match m { Read => ReadOk, Add => AddOk }; @send(r); }",
  ],
  ["a call that sends the result of an if", "@send(if ok { ReadOk } else { Error });"],
  ["a loop that empties a channel", "let (tx, rx) = channel(); tx.send(ReadOk); for m in rx { @send(m); }"],
  ["a loop after a thread that builds it", "let rx = start(move || { tx.send(ReadOk) }); @write_all(rx);"],
  ["a pattern", "match m { Payload::ReadOk { value } => @forward(value), }"],
  ["the pattern of an if", "if let Payload::ReadOk { value } = @call(Read) { use_it(value); }"],
  ["another arm", "match m { Read => send(ReadOk), Add => @send(reply), }"],
  ["an earlier call", "node.send(ReadOk); node.@run();"],
  ["a later statement", "@send(reply); let reply = ReadOk;"],
  ["a shadowed variable", "let r = ReadOk; let r = handle(); @send(r);"],
  ["a variable of a block that has ended", "{ let reply = ReadOk; } @send(reply);"],
  ["a variable of an outer function", "let reply = ReadOk; fn send(reply: A) { @write(reply) }"],
  ["the future that a runtime polls", "runtime.@block_on(async { send(ReadOk) });"],
  ["a method or a comment", "@send(node.read_ok()); // ReadOk"],
  ["the end of a block, where values are dropped", "{ send(ReadOk); @}"],
])("does not find it in %s", (_, body) => {
  expect(passesReadOk(body)).toBe(false);
});

it("accepts any text and any offset", async () => {
  const piece = fc.constantFrom(...'{ } ( ) ] " r#" \' /* */ // \n let = => ; fn a é \\'.split(" "));
  await fc.assert(
    fc.property(fc.array(piece), fc.nat(40), (pieces, offset) => {
      expect(() => listPassedTypes(parseTokenTrees(pieces.join("")), offset)).not.toThrow();
    }),
  );
});
