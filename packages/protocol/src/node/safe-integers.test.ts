import fc from "fast-check";
import { expect, test } from "vitest";
import { broadcast, echo } from "../generated/contracts.ts";
import { probe } from "../testing/index.ts";
import type { Node } from "./node.ts";
import { findRoundedNumber } from "./safe-integers.ts";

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

function locateRounded(json: string): string | undefined {
  return findRoundedNumber(JSON.parse(json), () => json)?.path;
}

test("no double counts as rounded, in either notation", () => {
  fc.assert(
    fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (value) => {
      expect(locateRounded(`[${value}, ${value.toExponential().toUpperCase()}]`)).toBeUndefined();
    }),
  );
});

test("an integer counts as rounded exactly if it would come back changed", () => {
  fc.assert(
    fc.property(fc.bigInt(-(2n ** 56n), 2n ** 56n), (value) => {
      const isChanged = JSON.stringify(Number(value)) !== String(value);
      expect(locateRounded(`[1e300, ${value}]`)).toBe(isChanged ? "/1" : undefined);
    }),
  );
});

test("digits in a string are no number", () => {
  expect(locateRounded(String.raw`["\"9007199254740993\\", 9007199254740992]`)).toBeUndefined();
});

test("without the sender's text, a large integer is refused and a float is not", () => {
  expect(findRoundedNumber([1.5e300, 2 ** 53])?.path).toBe("/1");
});

test("no escapes in a string hide the number after it", () => {
  const text = fc.string({ unit: fc.constantFrom("\\", '"', "1", "\n") });
  fc.assert(
    fc.property(text, (value) => {
      expect(locateRounded(`[${JSON.stringify(value)}, 9007199254740993]`)).toBe("/1");
    }),
  );
});
