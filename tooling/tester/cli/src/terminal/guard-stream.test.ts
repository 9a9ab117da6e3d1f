import * as fc from "fast-check";
import { expect, it } from "vitest";
import { guardStream } from "./guard-stream.ts";

function createStream() {
  const stream = {
    text: "",
    write(chunk: string | Uint8Array) {
      stream.text += typeof chunk === "string" ? chunk : Buffer.from(chunk).toString("latin1");
      return true;
    },
  };
  return { stream, writeCommand: guardStream(stream) };
}

function guard(...chunks: readonly string[]): string {
  const { stream } = createStream();
  for (const chunk of chunks) stream.write(chunk);
  return stream.text;
}

const PIECES = fc.constantFrom(
  ":",
  "::",
  "#",
  "##",
  "[",
  "error",
  "Err",
  "or",
  "std",
  " ",
  "\t",
  "\u0085",
  "\n",
  "\r",
  "\\",
  '"',
);

it("no line is a command, however it is split into writes", async () => {
  await fc.assert(
    fc.property(fc.array(fc.string({ unit: PIECES, maxLength: 4 }), { maxLength: 12 }), (chunks) => {
      for (const line of guard(...chunks).split(/[\r\n]/))
        expect(line).not.toMatch(/^[\s\u0085]*::error[ :]|##\[/i);
    }),
    { numRuns: 2_000 },
  );
});

it.each(["::error::a", " ::Add-Mask::a", "::warning file=a::b", "::stop-commands::a"])(
  "%s is escaped, wherever a write ends",
  (line) => {
    for (let end = 0; end <= line.length; end += 1) {
      expect(guard(line.slice(0, end), line.slice(end))).toBe(line.replace("::", ":\\u003a"));
    }
  },
);

it("bytes that are no text are unchanged, and a command in bytes is escaped", () => {
  const { stream } = createStream();
  stream.write(Uint8Array.of(0xff, 0x80, 0x0a));
  stream.write(Buffer.from("::error::a"));
  expect(stream.text).toBe("\xff\x80\n:\\u003aerror::a");
});

it("JSON keeps its value", async () => {
  await fc.assert(
    fc.property(fc.array(fc.string({ unit: PIECES })), (texts) => {
      expect(JSON.parse(guard(JSON.stringify(texts, null, 2)))).toEqual(texts);
    }),
  );
});

it("a compiler's ordinary output is unchanged", () => {
  const text = "  ::: src/main.rs:3:1\n#[derive(Debug)]\n3 | use std::io;\n## [a]\n";
  expect(guard(text)).toBe(text);
});

it("a line that begins with :: and no command's name is unchanged", () => {
  const text = "::std::rt::lang_start\n  ::1 refused\n::keyword\n::errors::Timeout\n";
  expect(guard(text)).toBe(text);
});

it("our own command stands on a line of its own", () => {
  const { stream, writeCommand } = createStream();
  stream.write("half a line");
  writeCommand("::error line=1::said ##[x]");
  expect(stream.text).toBe("half a line\n::error line=1::said ##\\u005bx]\n");
});
