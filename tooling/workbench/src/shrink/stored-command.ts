import {
  extractTestArguments,
  isWorkloadFile,
  splitOperands,
  withoutOptions,
} from "@gossip-glomers/engine/data";
import { parseStoredFlag } from "@gossip-glomers/engine/stored";
import { splitAtTerminator } from "../cli/argv.ts";
import { globalOptions } from "../cli/global-options.ts";

/**
 * Splits the command of a stored run into the options of `glomers test` and the arguments of the program. The
 * command is stored as it was typed, so it can contain global options, which are dropped, and arguments of
 * the program without a `--` before them.
 */
export function splitStoredCommand(command: string): ReturnType<typeof splitAtTerminator> {
  const [ownArguments, programArguments] = splitAtTerminator(extractTestArguments(command));
  const { options, operands } = splitOperands(withoutOptions(ownArguments, globalOptions));
  return [options, [...operands, ...programArguments]];
}

/** Returns the path of the workload file in a stored command, to show it. Null if the workload has a name. */
export function findWorkloadFile(command: string): string | null {
  const [testArguments] = splitStoredCommand(command);
  const reference = parseStoredFlag(testArguments, ["-w", "--workload"], String);
  return reference !== null && isWorkloadFile(reference) ? reference : null;
}
