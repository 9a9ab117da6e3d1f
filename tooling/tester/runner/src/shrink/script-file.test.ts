import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { buildTestCommand, parseTestArguments, splitShellWords } from "@gossip-glomers/engine";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { splitAtTerminator } from "../split-arguments.ts";
import { quoteScript, shortenReplayCommand } from "./script-file.ts";

function shortenScriptOf(operationCount: number) {
  const path = createProject({});
  const script = Array.from({ length: operationCount }, (_, index) => ["--at", `${index}s n0 generate`]);
  const argv = ["-w", "unique-ids", "--bin", "./ids", "--node-count", "1", "--seed", "7", ...script.flat()];
  const options = parseTestArguments(argv, ["-v"]);
  const again = buildTestCommand(options, 7);
  return { path, options, again, command: shortenReplayCommand({ options, seed: 7, again }, path, path) };
}

test("a long script moves to a file, and the command gives the same options", () => {
  const { path, options, command } = shortenScriptOf(30);
  expect(command).toMatch(
    / test -w unique-ids --bin \.\/ids --node-count 1 --script script.txt --seed 7 -- -v$/,
  );
  const readFile = (file: string) => readFileSync(join(path, file), "utf8");
  const words = splitShellWords(command);
  const argv = words.slice(words.indexOf("test") + 1);
  expect(parseTestArguments(...splitAtTerminator(argv), readFile)).toEqual(options);
});

test("a short script stays in the command", () => {
  const { path, again, command } = shortenScriptOf(2);
  expect([command, readdirSync(path)]).toEqual([again, []]);
});

test("a script is quoted only if it fits on the screen", () => {
  expect(quoteScript(shortenScriptOf(2).options)).toEqual(["", "  0s n0 generate", "  1s n0 generate"]);
  expect(quoteScript(shortenScriptOf(30).options)).toEqual([]);
});
