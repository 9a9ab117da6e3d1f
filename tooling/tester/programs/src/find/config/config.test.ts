import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { findEntry } from "./config.ts";
import { expandHome } from "./expand-home.ts";
import schema from "./glomers.schema.json" with { type: "json" };
import { ENTRY_KEYS, parseConfig, ROOT_KEYS } from "./parse-config.ts";
import { listKeyParts, PART_KEYS } from "./part-keys.ts";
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

  it("is refused in a code page, as UTF-16 without a byte order mark, or under Notepad's name", () => {
    expect(() => readSaved(Buffer.from(TEXT, "latin1"))).toThrow(/^glomers\.json .* save it as UTF-8/);
    expect(() => readSaved(Buffer.from(TEXT, "utf16le"))).toThrow("byte order mark");
    expect(() => readSaved(TEXT, "glomers.json.txt")).toThrow("Rename it");
  });

  it("is no table, and is not overwritten, if --json was redirected to it", () => {
    const result = '{ "command": "test", "exitCode": 0 }';
    expect([readSaved(""), readSaved(result)]).toEqual([null, null]);
    expect(() => addEntries(result, [])).toThrow("Rename it");
  });
});

it.each([
  ['"1": { "modul": "a" }', 'Did you mean "module"?'],
  ['"3B": { "bin": "a" }', 'Did you mean "3b"?'],
  ['"kafka": { "bin": "a" }', 'Did you mean "5"?'],
  ['"1": { "bin": "a" }, "1": { "bin": "b" }', "occurs twice"],
  ['"1": { "bin": "a", "module": "b" }', "Expected either"],
  ['"3a-3c": { "bin": "a" }, "3c 3d": { "bin": "b" }', "in line 3 both include 3c"],
  ['"3": { "bin": "a" }, "3a–3e": { "bin": "b" }', "both include 3a"],
  ['"3e-3a": { "bin": "a" }', 'such as "3a-3c"'],
  ['"": { "bin": "a" }', "Fill in the parts"],
  ['"1": { "bin": "a", "build": "" }', "Fill in the command"],
  ['"1": { "bin": "a", "build": "cc ~ann/a.c" }', "~ needs one"],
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

it.each(["[", '{"parts":'])("100,000 nested %s are refused with the file's name", (opening) => {
  expect(() => parseConfig(opening.repeat(100_000))).toThrow(/^glomers\.json:1: .* nested too deeply/);
});

it("the schema has the parser's keys", () => {
  expect(Object.keys(schema.properties)).toEqual(ROOT_KEYS);
  expect(Object.keys(schema.definitions.program.properties)).toEqual(ENTRY_KEYS);
  expect(new Set(Object.keys(schema.properties.parts.properties))).toEqual(new Set(PART_KEYS));
});

describe("a key", () => {
  const [pattern = ""] = Object.keys(schema.properties.parts.patternProperties);

  it.each([
    ["3a–3c", "3a 3b 3c"],
    ["3a-3c", "3a 3b 3c"],
    ["3a — c", "3a 3b 3c"],
    ["3e-5a", "3e 3e+f 4 5a"],
    ["5–6", "5a 5b 5c 5c+f 6a 6b 6c"],
    ["3d+f–4", "3d+f 3e+f 4"],
    ["6b 6c", "6b 6c"],
    ["1, 3a-3b,4", "1 3a 3b 4"],
    ["3a-3f", ""],
    ["3a-", ""],
    ["-3a", ""],
    ["1-2-3", ""],
    ["1 7", ""],
    ["12", ""],
  ])("%s stands for the parts '%s', and the schema agrees", (key, ids) => {
    expect(listKeyParts(key).join(" ")).toBe(ids);
    expect(new RegExp(pattern, "u").test(key)).toBe(ids !== "");
  });

  it("wins over those that include it, in any order", () => {
    const keys = ["3e+f", "3e", "3c-3e", "3", "1-6"];
    for (const order of [keys, keys.toReversed()]) {
      const parts = Object.fromEntries(order.map((key) => [key, { bin: key }]));
      const config = parseConfig(JSON.stringify({ parts }));
      const winners = ["3e+f", "3e", "3d+f", "3a", "4"].map(
        (id) => config && findEntry(config, id)?.options.file,
      );
      expect(winners).toEqual(keys);
    }
  });
});

describe("~", () => {
  function expand(entry: object, files: Files = {}) {
    const directory = createProject(files);
    const config = parseConfig(JSON.stringify({ parts: { 1: entry } }));
    const expanded = config && expandHome(config, { directory, env: { HOME: "my home" } });
    return JSON.stringify(expanded?.parts.get("1")?.options).replaceAll(directory, "");
  }

  it.each([
    [{ bin: "~/go/bin/echo" }, '"file":"/my home/go/bin/echo"'],
    [{ module: "~/my echo" }, '"file":"/my home/my echo"'],
    [{ bin: "~/bin/java -jar ~/a.jar" }, `"file":"'/my home'/bin/java -jar '/my home'/a.jar"`],
    [{ bin: "a", build: "make -C ~" }, `"build":"make -C '/my home'"`],
  ])("is the home folder in %j", (entry, expected) => {
    expect(expand(entry)).toContain(expected);
  });

  it.each([
    { bin: "sh -c 'exec ~/echo'" },
    { bin: "node a.mjs~ ~ann/a --to=~/a a\\ ~/b" },
    { bin: "a", args: ["~/a"], env: { A: "~/a" } },
  ])("stays as it is in %j", (entry) => {
    expect(expand(entry)).not.toContain("my home");
  });

  it("does not make a command line of a file with a space, or hide a folder named ~", () => {
    expect(expand({ bin: "~/my echo" }, { "my home/my echo": "" })).toContain('"/my home/my echo"');
    expect(expand({ bin: "~/echo" }, { "~/echo": "" })).toContain('"~/echo"');
  });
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
