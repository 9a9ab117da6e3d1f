import { expect, test } from "vitest";
import { decodeText, excerpt, InvalidTextError } from "./text.ts";

const TEXT = "1-2s pause né\n";

test.each<[string, Uint8Array]>([
  ["UTF-8", Buffer.from(TEXT)],
  ["UTF-8 with a byte order mark", Buffer.from(`\ufeff${TEXT}`)],
  ["UTF-16LE with a byte order mark", Buffer.from(`\ufeff${TEXT}`, "utf16le")],
  ["UTF-16BE with a byte order mark", Buffer.from(`\ufeff${TEXT}`, "utf16le").swap16()],
])("decodeText reads %s", (_, bytes) => {
  expect(decodeText(bytes)).toBe(TEXT);
});

test.each<[string, Uint8Array]>([
  ["UTF-16LE without a byte order mark", Buffer.from("1-2s pause n0", "utf16le")],
  ["UTF-16BE without a byte order mark", Buffer.from("1-2s pause n0", "utf16le").swap16()],
  ["UTF-32", Uint8Array.of(0xff, 0xfe, 0, 0, 0x31, 0, 0, 0)],
  ["UTF-16 that ends within a character", Buffer.from(`\ufeff${TEXT}`, "utf16le").subarray(0, -1)],
  ["Windows-1252", Buffer.from(TEXT, "latin1")],
])("decodeText refuses %s", (_, bytes) => {
  expect(() => decodeText(bytes)).toThrow(InvalidTextError);
});

test.each(["", "a", "ab"])("decodeText reads the short text %j", (text) => {
  expect(decodeText(Buffer.from(text))).toBe(text);
});

test("an excerpt is short, and has no control characters", () => {
  expect(excerpt("x".repeat(100))).toBe(`${"x".repeat(39)}…`);
  expect(excerpt("\u001b[2J\0")).toBe("\\u001b[2J\\u0000");
});
