import { expect, test } from "vitest";
import { broadcast, echo } from "../generated/contracts.ts";
import { probe } from "../testing/index.ts";
import type { Node } from "./node.ts";

function serveEcho(node: Node): void {
  node.serve(echo, { echo: (request) => ({ echo: request.echo }) });
}

function serveSafeEcho(node: Node): void {
  node.refuseUnsafeIntegers(echo);
  serveEcho(node);
}

async function sendEcho(server: (node: Node) => void, json: string) {
  const node = await probe(server);
  return node.request("c1", { type: "echo", echo: JSON.parse(json) });
}

test.each([
  ["9007199254740993", "/echo"],
  ["-9007199254740993", "/echo"],
  ['[1, {"a/b": 9007199254740992}]', "/echo/1/a~1b"],
])("%s is refused at %s", async (json, path) => {
  const reply = await sendEcho(serveSafeEcho, json);
  expect(reply).toMatchObject({ code: 12, text: expect.stringContaining(`${path} must be within`) });
});

test.each(["9007199254740991", "-9007199254740991", "0.1", '"9007199254740993"', "null"])(
  "%s is accepted",
  async (json) => expect(await sendEcho(serveSafeEcho, json)).toMatchObject({ type: "echo_ok" }),
);

test("the requests of another contract may have large numbers", async () => {
  function serveBoth(node: Node): void {
    node.refuseUnsafeIntegers(broadcast);
    serveEcho(node);
  }
  expect(await sendEcho(serveBoth, "1e300")).toMatchObject({ echo: 1e300 });
});

test("a node accepts large numbers by default", async () => {
  expect(await sendEcho(serveEcho, "1e300")).toMatchObject({ echo: 1e300 });
});
