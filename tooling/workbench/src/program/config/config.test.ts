import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createProject } from "../project.fixture.ts";
import schema from "./glomers.schema.json" with { type: "json" };
import { ENTRY_KEYS, PART_KEYS, parseConfig, ROOT_KEYS } from "./parse-config.ts";
import { readConfig } from "./read-config.ts";
import { addEntries, formatEntry } from "./write-config.ts";

const TEXT = `{
  "parts": { // café
    "3": { "bin": "python3 src/é.py", "build": "make -C ./src", "env": { "A": "1" }, },
  },
}`;

function readSaved(content: string | Uint8Array, name = "glomers.json") {
  const folder = createProject({});
  writeFileSync(join(folder, name), content);
  return readConfig(folder);
}

describe("a saved file", () => {
  it.each([
    ["UTF-8", TEXT],
    ["a byte order mark", `\uFEFF${TEXT}`],
    ["CRLF and tabs", TEXT.replaceAll("\n", "\r\n").replaceAll("  ", "\t")],
    ["UTF-16 LE", Buffer.from(`\uFEFF${TEXT}`, "utf16le")],
    ["UTF-16 BE", Buffer.from(`\uFEFF${TEXT}`, "utf16le").swap16()],
    ["UTF-16 without a mark", Buffer.from(TEXT, "utf16le")],
    ["backslashes", TEXT.replace(/(?<=[c.])\//g, "\\\\")],
  ])("gives the same table with %s", (_, content) => {
    const options = {
      kind: "bin",
      file: "python3 src/é.py",
      build: "make -C ./src",
      args: [],
      env: { A: "1" },
    };
    expect(readSaved(content)?.parts).toEqual(new Map([["3", { options, line: 3 }]]));
  });

  it("is refused in a code page, or under Notepad's name", () => {
    expect(() => readSaved(Buffer.from(TEXT, "latin1"))).toThrow("Save it as UTF-8");
    expect(() => readSaved(TEXT, "glomers.json.txt")).toThrow("Rename it");
  });

  it("is no table, and is not overwritten, if --json was redirected to it", () => {
    const result = '{ "command": "test", "exitCode": 0 }';
    expect([readSaved(""), readSaved(result)]).toEqual([null, null]);
    expect(() => addEntries(result, [])).toThrow("no table");
  });
});

it.each([
  ['"1": { "modul": "a" }', 'Did you mean "module"?'],
  ['"3B": { "bin": "a" }', 'Did you mean "3b"?'],
  ['"kafka": { "bin": "a" }', 'Did you mean "5"?'],
  ['"1": { "bin": "a" }, "1": { "bin": "b" }', "occurs twice"],
  ['"1": { "bin": "a", "module": "b" }', "Expected either"],
  ['"1": "a"', "Expected an object"],
  ['"1": { "bin": "a", "args": "-v" }', "Expected a list"],
  ['"1": { "bin": "a", "env": { "A": 5 } }', 'Did you mean "5"?'],
  ['"1": { "bin": "a", "build": "cc *.c" }', `"build": "sh -c 'cc *.c'"`],
  ['"1": { "bin": "cmd\\echo" }', "backslash"],
  ['"1": { "bin": "bin\\node" }', "backslash"],
  ['"1": { "bin": “a” }', "straight double quotes"],
  ['"1":\u00a0{ "bin": "a" }', "U+00A0"],
  ['"1": { "bin": "a" "args": [] }', "comma is missing"],
])("the mistake in %s gets its line and its cause", (entry, cause) => {
  const parse = () => parseConfig(`{\n"parts": {\n${entry}\n}}`);
  expect(parse).toThrow(/^glomers\.json:3: /);
  expect(parse).toThrow(cause);
});

it("the schema has the parser's keys", () => {
  expect(Object.keys(schema.properties)).toEqual(ROOT_KEYS);
  expect(Object.keys(schema.definitions.program.properties)).toEqual(ENTRY_KEYS);
  expect(new Set(Object.keys(schema.properties.parts.properties))).toEqual(new Set(PART_KEYS));
});

describe("a new entry", () => {
  it.each(["", ","])("follows the last, and keeps its comment, line ends and trailing '%s'", (comma) => {
    const before = `{\r\n\t"parts": {\r\n\t\t"1": {}${comma} // a, b\r\n\t}\r\n}`;
    const after = `{\r\n\t"parts": {\r\n\t\t"1": {}, // a, b\r\n\t\t"2": {}${comma}\r\n\t}\r\n}`;
    expect(addEntries(before, ['"2": {}'])).toBe(after);
  });

  it.each(["", "// later", '{"parts":{}}'])(
    "in '%s' is read back, with a shell for a build that had one",
    (text) => {
      const options = {
        kind: "bin",
        file: "a",
        build: "cd b && make",
        args: ['"\\'],
        env: { A: "=" },
      } as const;
      const config = parseConfig(addEntries(text, [formatEntry("2", options)]));
      expect(config?.parts.get("2")?.options).toEqual({ ...options, build: "sh -c 'cd b && make'" });
    },
  );
});

it.each([
  [{ bin: "$(cabal list-bin echo)" }, `"bin": "sh -c 'exec $(cabal list-bin echo)'"`],
  [{ bin: "a.py", env: { PYTHONPATH: "$PWD" } }, `"bin": "sh -c 'PYTHONPATH=$PWD exec PROGRAM'"`],
])("an entry that needs a shell, %j, gets the line to write", (entry, line) => {
  expect(() => parseConfig(JSON.stringify({ parts: { 1: entry } }))).toThrow(line);
});

it.each(["java Main$Node", "sh -c 'exec $PWD/node'"])("the $ in %s is no mistake", (bin) => {
  const config = parseConfig(JSON.stringify({ parts: { 1: { bin } } }));
  expect(config?.parts.get("1")?.options.file).toBe(bin);
});
