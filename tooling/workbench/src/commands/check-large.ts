/** `glomers check-large`: the hidden command by which `glomers check` tries large histories in a child process. */
import { defineCommand } from "../cli/command.ts";
import { type CheckTask, checkForParent } from "../memory/check-in-child.ts";

export const checkLarge = defineCommand({
  description: "",
  operands: [["<task>", ""]],
  options: {},
  read: ({ operands: [task = ""] }): CheckTask => JSON.parse(task),
  run: checkForParent,
});
