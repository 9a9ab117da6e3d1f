import { expect, it } from "vitest";
import { buildRepeatCommand, withoutOptions } from "./command-line.ts";

it.each<[argv: string[], args: string[], command: string]>([
  [["test", "-w", "echo", "--bin", "./echo.py"], [], "glomers test -w echo --bin ./echo.py --seed 7"],
  [["test", "--seed", "3", "-w", "echo"], [], "glomers test -w echo --seed 7"],
  [["test", "--seed=3", "--test-count=4"], [], "glomers test --seed 7"],
  [
    ["test", "--bin", "my node"],
    ["a", "$b", "it's"],
    "glomers test --bin 'my node' --seed 7 -- a '$b' 'it'\\''s'",
  ],
  [["test", "--bin", ""], [], "glomers test --bin '' --seed 7"],
  // Unquoted, the newline would split the command, and zsh would expand `=x` to a path.
  [["test"], ["a\nb's", "=x"], "glomers test --seed 7 -- $'a\\x0ab\\'s' '=x'"],
])("%j with arguments %j is repeated by %s", (argv, args, command) => {
  expect(buildRepeatCommand(argv, args, 7)).toBe(command);
});

it("removing a flag without a value keeps the next word", () => {
  const quiet = { flags: "-q, --quiet", description: "" };
  expect(withoutOptions(["--quiet", "--rate", "5", "-q", "-w", "echo"], [quiet])).toEqual([
    "--rate",
    "5",
    "-w",
    "echo",
  ]);
});
