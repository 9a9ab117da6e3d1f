import { expect, test } from "vitest";
import { globalOptions } from "../cli/global-options.ts";
import { splitStoredCommand } from "./stored-command.ts";

test.each(globalOptions)(
  "$flags is dropped from a stored command, but not from the node's arguments",
  ({ flags }) => {
    expect(splitStoredCommand(`glomers ${flags} test -w echo ${flags} --seed 1 -- ${flags}`)).toEqual([
      ["-w", "echo", "--seed", "1"],
      [flags],
    ]);
  },
);

test("bare arguments go to the program, before those after --", () => {
  const command = "glomers test --bin python3 node.py -wecho --log-stderr true --rate=5 x --seed 1 -- -v";
  expect(splitStoredCommand(command)).toEqual([
    ["--bin", "python3", "-wecho", "--log-stderr", "--rate=5", "--seed", "1"],
    ["node.py", "true", "x", "-v"],
  ]);
});
