/**
 * `glomers check-large`: a hidden command that `glomers check` runs in a child process to check large
 * histories.
 */
import { defineCommand } from "../terminal/command.ts";
import { checkForParent } from "./check-in-child.ts";

export const checkLarge = defineCommand({
  description: "",
  options: {},
  read: () => null,
  run: (_, context) => checkForParent(context),
});
