import { expect, it } from "vitest";
import { parseMaelstromCommands } from "./maelstrom-commands.ts";

it.each<[options: string, letters: string]>([
  ["-w broadcast --node-count 1", "a"],
  ["-w broadcast", "b"],
  ["-w broadcast --node-count 3 --nemesis partition", "c"],
  ["-w broadcast --node-count 25 --latency 100 --nemesis partition", "de"],
  ["--workload=kafka --node-count 2", "bc"],
  ["-w txn-rw-register --node-count 2 --consistency-models read-uncommitted", "b"],
  ["-w txn-rw-register --node-count 2 --consistency-models read-committed", "c"],
  ["-w echo --node-count 5", ""],
])("the options %s name the parts '%s'", (options, letters) => {
  expect(parseMaelstromCommands("run.sh", `maelstrom test ${options} --bin node`)).toMatchObject([
    { letters },
  ]);
});

it.each<[file: string, text: string]>([
  ["Makefile", "BIN := out\nNODE = $(BIN)/node\nrun:\n\t$(MAELSTROM) test -w echo --bin ${NODE}"],
  ["Makefile", "run: out/node\n\t@cd x; ./maelstrom test -w echo \\\n\t\t--bin $< > /dev/null"],
  ["justfile", "NODE := 'out/node'\nrun:\n    maelstrom test -w echo --bin {{ NODE }}"],
  ["run.sh", 'DIR="out"\r\ncargo build --bin other && maelstrom test --bin "$DIR/node" -w echo\r\n'],
  ["README.md", "Run `maelstrom test -w echo --bin out/node`"],
  ["package.json", '{\n  "test": "maelstrom test -w echo --bin \\"out/node\\"",\n}'],
])("the program is read from a %s with %j", (file, text) => {
  expect(parseMaelstromCommands(file, text)).toMatchObject([{ workload: "echo", bin: "out/node" }]);
});

it("a rule's name tells apart two parts with the same options", () => {
  const makefile = "test-5c:\n\tmaelstrom test -w kafka --bin node --node-count 2";
  expect(parseMaelstromCommands("Makefile", makefile)).toMatchObject([{ letters: "c", line: 2 }]);
});

it.each([
  ["-- gossip --node-count 5", ["gossip"]],
  ["-- $MODE", []],
])("the words %s give the program the arguments %j", (words, args) => {
  expect(parseMaelstromCommands("run.sh", `maelstrom test -w broadcast --bin node ${words}`)).toMatchObject([
    { args },
  ]);
});

it.each([
  ["A=1 B='x y'", { A: "1", B: "x y" }, []],
  ["export A=1\nexport B := 2\nC=3\nenv A=4", { A: "4", B: "2" }, []],
  ["CGO_ENABLED=0 go build &&", {}, []],
  ["CGO_ENABLED=0 go build;", {}, []],
  ["A=$1 NODE_OPTIONS=--require=x PATH=bin", {}, ["A", "NODE_OPTIONS", "PATH"]],
])("%j before a command gives its program the variables %j", (before, env, omitted) => {
  const [command] = parseMaelstromCommands("run.sh", `${before} maelstrom test -w echo --bin node`);
  expect(command?.variables).toEqual({ env, omitted });
});

it("variables that double each other do not exhaust the memory", () => {
  const definitions = Array.from({ length: 200 }, (_, index) => `V${index + 1}=$V${index}$V${index}`);
  const script = ["V0=x", ...definitions, "maelstrom test -w echo --bin $V200"].join("\n");
  expect(parseMaelstromCommands("run.sh", script)[0]?.bin).toMatch(/^x{1,2000}$/);
});
