/** `glomers row`: the hidden command by which `glomers challenges` runs a challenge in a child process. */
import { runChallengeForParent } from "../challenges/run/child-process.ts";
import { defineCommand } from "../cli/command.ts";
import { exitCode } from "../cli/exit-code.ts";

export const row = defineCommand({
  description: "",
  options: {},
  read: () => null,
  async run(_, context) {
    await runChallengeForParent(context);
    return exitCode.valid;
  },
});
