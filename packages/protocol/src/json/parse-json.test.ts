import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseJson } from "./parse-json.ts";

test.each([
  ["\\", "\n"],
  ["x\\", 'x"'],
  ["C:\\t", "C:\tz"],
])("after an object with the key %j, the key %j is still decoded", (earlierKey, key) => {
  // The first key gives these objects a shape that no other test has used.
  const earlier = { [`before ${key.length}`]: 0, [earlierKey]: 1 };
  const later = { [`before ${key.length}`]: 0, [key]: 1 };
  expect(parseJson(JSON.stringify([earlier, later]))).toEqual([earlier, later]);
});

test("every value survives a round trip beside an escaped key", async () => {
  const unit = fc.constantFrom("\\", '"', "\n", "\0", "%", "2", "u", ":", " ", "é", "\ud83d", "\ude00");
  await fc.assert(
    fc.property(fc.jsonValue({ stringUnit: unit, depthSize: "medium" }), (value) => {
      const text = JSON.stringify({ "\t": value });
      expect(JSON.stringify(parseJson(text))).toBe(text);
    }),
  );
});

test("Unicode escapes, spaces and `__proto__` are read as JSON defines them", () => {
  const text = String.raw`{"\u0061\/" : "\ud83d\ude00 \u0025 %41", "\u005f_proto__": 1}`;
  expect(JSON.stringify(parseJson(text))).toBe('{"a/":"😀 % %41","__proto__":1}');
});

test("an invalid escape is a syntax error", () => {
  expect(() => parseJson(String.raw`{"\x":1}`)).toThrow(SyntaxError);
});

test("the last of several spellings of a key wins", () => {
  expect(parseJson(String.raw`{"\/":1,"/":2,"\/":3}`)).toEqual({ "/": 3 });
});

test("deep nesting under an escaped key does not overflow the stack", () => {
  const depth = 20_000;
  const text = `{"\\n":${"[".repeat(depth)}${"]".repeat(depth)}}`;
  expect(Object.keys(parseJson<object>(text))).toEqual(["\n"]);
});
