import fc from "fast-check";
import { expect, it } from "vitest";
import { guardStream } from "./guard-stream.ts";

function createStream() {
  const stream = {
    text: "",
    write(text: string) {
      stream.text += text;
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
  " ",
  "\t",
  "\u0085",
  "\n",
  "\r",
  "\\",
  '"',
);

it("no line is a command, however it is split into writes", () => {
  fc.assert(
    fc.property(fc.array(fc.string({ unit: PIECES, maxLength: 4 }), { maxLength: 12 }), (chunks) => {
      for (const line of guard(...chunks).split(/[\r\n]/)) expect(line).not.toMatch(/^[\s\u0085]*::\w|##\[/);
    }),
    { numRuns: 2_000 },
  );
});

it("JSON keeps its value", () => {
  fc.assert(
    fc.property(fc.array(fc.string({ unit: PIECES })), (texts) => {
      expect(JSON.parse(guard(JSON.stringify(texts, null, 2)))).toEqual(texts);
    }),
  );
});

it("a compiler's ordinary output is unchanged", () => {
  const text = "  ::: src/main.rs:3:1\n#[derive(Debug)]\n3 | use std::io;\n## [a]\n";
  expect(guard(text)).toBe(text);
});

it("our own command stands on a line of its own", () => {
  const { stream, writeCommand } = createStream();
  stream.write("half a line");
  writeCommand("::error line=1::said ##[x]");
  expect(stream.text).toBe("half a line\n::error line=1::said ##\\u005bx]\n");
});
