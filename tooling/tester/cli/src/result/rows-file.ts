/**
 * Writes a placeholder to the result file of `maelstrom challenges --json`. Otherwise, after the command
 * fails, the file could still show the passes of an earlier command.
 */
import { OptionError } from "@gossip-glomers/engine/data";
import { prepareOutputFile, writeOutputFile } from "@gossip-glomers/runner/store/output-files";

/** Replaces the file's rows with a single row named `setup`, which gives the reason. */
export function writeNotRunRow(path: string, reason: string, directory: string): void {
  // Scripts may read these fields from every row.
  const row = { id: "setup", challenge: "setup", what: "", arguments: "", outcome: "not run", reason };
  const result = { rows: [row], summary: reason, programs: {} };
  try {
    const file = prepareOutputFile("--json", path, directory);
    if (file !== null) writeOutputFile(file, `${JSON.stringify(result)}\n`);
  } catch (error) {
    // The command itself reports an unwritable file.
    if (!(error instanceof OptionError)) throw error;
  }
}
