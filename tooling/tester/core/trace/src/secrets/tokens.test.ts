import { expect, test, vi } from "vitest";
import { createTokenMask } from "./tokens.ts";

const SENT_ID = "550e8400-e29b-41d4-a716-446655440000";
const mask = createTokenMask(() => [JSON.stringify({ id: SENT_ID }), 'const KEY = "committed_offsets_v2";']);

test.each([
  ["a key", '"made-up-4444dddd"', '"<hidden>"'],
  ["a key of letters", '"sk_live_abcdefGHIJKLmnop"', '"<hidden>"'],
  ["Base64", '"made/UP+7f3a91/abc=="', '"<hidden>=="'],
  ["a password with punctuation", '"m@de!up#7f3a91&x%"', '"<hidden>"'],
  [
    "each value of a file",
    String.raw`"A=made-up-4444dddd\nB=made-up-5555eeee"`,
    String.raw`"A=<hidden>\nB=<hidden>"`,
  ],
  ["a value in Go's JSON", '`{"key":"made-up-4444dddd"}`', '`{"key":"<hidden>"}`'],
  ["the key of an object", "{made0up0key07f3a91: 1}", "{<hidden>: 1}"],
  ["the start of a truncated key", '"A=made-up-44…"', '"A=<hidden>…"'],
  ["the start of a key in truncated Python bytes", "b'A=made-up-44'…", "b'A=<hidden>'…"],
  ["a key that only begins like a public text", `"${SENT_ID}-7f3a91"`, '"<hidden>"'],
])("hides %s", (_, text, masked) => {
  expect(mask(text)).toBe(masked);
});

test.each([
  ["an ID from a message", `["${SENT_ID}"]`],
  ["a truncated ID from a message", `"${SENT_ID.slice(0, 20)}…"`],
  ["an ID from a message after a line break", String.raw`"a\n${SENT_ID}"`],
  ["a constant from the source", '"committed_offsets_v2"'],
  ["numbers", "[1736484886123456789, -2.220446049250313e-16, 1, …25 more]"],
  ["an ID made of a node and a time", '"n0-1736484886123456"'],
  ["a key made of a node, a client and a number", '"n0-c4-1940257729648"'],
  ["a path with a node's name", '"data/n0/state.json"'],
  ["hyphenated words", '"temporarily-unavailable"'],
  ["the names of types", 'ConnectionRefusedError("refused"), UnmarshalTypeError{Offset:12}'],
  [
    "the names of fields",
    "{lastAppliedIndex: 1, LastHeartbeatTime:1736484886123} Peer(unacknowledgedIds=[])",
  ],
])("shows %s", (_, text) => {
  expect(mask(text)).toBe(text);
});

test("does not read the public texts for a listing without tokens", () => {
  const listPublicTexts = vi.fn(() => []);
  createTokenMask(listPublicTexts)('{type: "broadcast_ok", message: 7}');
  expect(listPublicTexts).not.toHaveBeenCalled();
});
