import type { Challenge } from "@gossip-glomers/engine";
import type { Context } from "../cli/context.ts";
import { formatCommand } from "../program/ask-for-program.ts";
import { chooseProgram, NO_FLAGS } from "../program/choose-program.ts";
import { Folder } from "../program/folder.ts";
import { getGoal } from "./challenge-options.ts";
import { isInWorkspace } from "./solutions.ts";

/** `--virtual` runs our solutions even beside the user's program, who must not take their pass for its pass. */
export function describeBypassedProgram(rows: readonly Challenge[], context: Context): string | null {
  if (isInWorkspace(context.directory)) return null;
  const folder = new Folder(context);
  for (const row of rows) {
    const choice = chooseProgram(NO_FLAGS, getGoal(row), folder);
    const options = "subject" in choice ? choice.options : choice.contenders[0]?.candidate.launch.options;
    if (options === undefined) continue;
    const command = formatCommand(
      { args: [], ...options },
      { argv: ["challenges", row.id], programArgs: [] },
    );
    return `${options.file} was not tested. To test it: ${command}`;
  }
  return null;
}
