/** `glomers part`: a hidden command that `glomers challenges` uses to run a challenge in a child process. */
import { runPartForParent } from "../challenges/run/child-process.ts";
import { defineCommand } from "../terminal/command.ts";
import { exitCode } from "../terminal/exit-code.ts";

export const part = defineCommand({
  description: "",
  options: {},
  read: () => null,
  async run(_, context) {
    await runPartForParent(context);
    return exitCode.valid;
  },
});
