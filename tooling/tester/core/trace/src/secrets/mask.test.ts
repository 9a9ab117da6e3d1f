import { expect, test } from "vitest";
import { createMask } from "./mask.ts";

const LONG = `ey${"0123456789abcdef".repeat(20)}`;
const AWKWARD = 'pä"ss\\wörd\n7f3a91';
const mask = createMask([
  { name: "TOKEN", value: "made-up-7f3a91" },
  { name: "URL", value: "made-up-7f3a91@example" },
  { name: "LONG", value: LONG },
  { name: "AWKWARD", value: AWKWARD },
  { name: "QUOTED", value: `a'b"c&d-7f3a91` },
  { name: "EMOJI", value: "mäde-up-😀-7f3a91" },
  { name: "SETTINGS", value: '{"user":"made-up"}' },
]);

test.each([
  ["a whole value", '{a: "made-up-7f3a91", b: "x made-up-7f3a91!"}', '{a: "$TOKEN", b: "x $TOKEN!"}'],
  ["the longer of two values", '"made-up-7f3a91@example"', '"$URL"'],
  ["a truncated string", `"${LONG.slice(0, 100)}…"`, '"$LONG…"'],
  ["truncated Go bytes", `\`${LONG.slice(0, 100)}…\``, "`$LONG…`"],
  ["truncated Python bytes", `b'${LONG.slice(0, 100)}'…`, "b'$LONG'…"],
  ["the first few characters before a truncation", '"Bearer made-…"', '"Bearer …"'],
  ["an escaped value", JSON.stringify(AWKWARD), '"$AWKWARD"'],
  ["a value in encoded JSON", JSON.stringify(JSON.stringify([AWKWARD])), '"[\\"$AWKWARD\\"]"'],
  ["a Go string", '"pä"ss\\wörd 7f3a91"', '"$AWKWARD"'],
  ["Python bytes", String.raw`b'p\xc3\xa4"ss\\w\xc3\xb6rd\n7f3a91'`, "b'$AWKWARD'"],
  ["Python bytes with both quotes", String.raw`b'a\'b"c&d-7f3a91'`, "b'$QUOTED'"],
  ["Python's JSON", JSON.stringify(String.raw`"p\u00e4\"ss\\w\u00f6rd\n7f3a91"`), '"\\"$AWKWARD\\""'],
  ["Go's JSON", String.raw`"a'b\"c\u0026d-7f3a91"`, '"$QUOTED"'],
  ["a string that is cut inside a character", String.raw`"mäde-up-\ud83d…"`, String.raw`"$EMOJI\ud83d…"`],
])("masks %s", (_, text, masked) => {
  expect(mask(text)).toBe(masked);
});

test.each(['"made-up"', "{…}", "[1, 2, …5 more]"])("leaves %s as it is", (text) => {
  expect(mask(text)).toBe(text);
});
