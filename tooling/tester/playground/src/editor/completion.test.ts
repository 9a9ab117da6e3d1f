import { CompletionContext } from "@codemirror/autocomplete";
import { typescriptLanguage } from "@codemirror/lang-javascript";
import { EditorState } from "@codemirror/state";
import { expect, onTestFinished, test, vi } from "vitest";
import { complete } from "./completion.ts";

/** Returns the labels that are offered at the `|`. */
async function listOffers(code: string): Promise<readonly string[]> {
  const state = EditorState.create({ doc: code.replace("|", ""), extensions: [typescriptLanguage] });
  const result = await complete(new CompletionContext(state, code.indexOf("|"), true));
  return result?.options.map(({ label }) => label) ?? [];
}

test.each([
  ["node.serve(kafka, { async send({ | }) {} })", ["key", "msg"]],
  ["node.serve(kafka, { send({ key, m| }) {} })", ["key", "msg"]],
  ["node.serve(broadcast, { topology: ({|}) => {} })", ["topology"]],
  ["node.serve(echo, { echo(request) { return { echo: request.| }; } })", ["echo"]],
  ["node.serve(gCounter, { add: (r) => list.map((x) => x + r.d|) })", ["delta"]],
  ["function server(node: Node): void { node.serve(kafka, { poll({ | }): Reply {} }) }", ["offsets"]],
  ["node.serve(echo, { echo: (request: Request) => ({ echo: request.| }) })", ["echo"]],
  ["node.on(kafka.poll, function (request) { request.| })", ["offsets"]],
  ["node.rpc(other, broadcast.broadcast, { m| })", ["message"]],
])("in %s, the request's fields are offered", async (code, fields) => {
  expect(await listOffers(code)).toEqual(fields);
});

test.each([
  "node.serve(gCounter, { add(request, { | }) {} })",
  "node.serve(gCounter, { add(request) { other.| } })",
  "node.serve(gCounter, { add(request) { list.map((request) => request.|) } })",
  "node.serve(gCounter, { add(request) { return { | }; } })",
  "node.send(other, gCounter.add, { amount: d| })",
])("in %s, they are not", async (code) => {
  expect(await listOffers(code)).not.toContain("delta");
});

test("the fields are offered even if the editor's parser has run out of time", async () => {
  let now = 0;
  const clock = vi.spyOn(Date, "now").mockImplementation(() => {
    now += 100;
    return now;
  });
  onTestFinished(() => clock.mockRestore());
  expect(await listOffers("node.serve(broadcast, { topology: ({|}) => {} })")).toEqual(["topology"]);
});

test.each(["const logs = linKv<readonly Json[]>(node); logs.|", "const store = seqKv(node); store.up|"])(
  "in %s, the methods of a store are offered",
  async (code) => {
    expect(await listOffers(code)).toContain("update");
  },
);

test("they are not offered for another variable", async () => {
  expect(await listOffers("const kv = linKv(node); const store = new Map(); store.|")).toEqual([]);
});

test("the API is offered within a handler", async () => {
  expect(await listOffers("node.serve(echo, { echo(request) { node.| } })")).toContain("rpc");
});

test.each(["const neighbours = []; // send to each neigh|", "/* node.| */", 'node.log("ec|")'])(
  "in %s, nothing is offered",
  async (code) => {
    expect(await listOffers(code)).toEqual([]);
  },
);
