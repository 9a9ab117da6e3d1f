/** The output of `challenges --list` for the user's programs. */
import { withoutTargets } from "@gossip-glomers/engine";
import { renderRows } from "@gossip-glomers/report/terminal";
import { getCliName } from "../../cli/cli-name.ts";
import type { Output } from "../../cli/context.ts";
import { CONFIG_FILE } from "../../program/find/config/config.ts";
import { listUnassigned, type ProgramRequest, type ProgramTable } from "../assign/assign-programs.ts";
import { renderProgramTable } from "./render-program-table.ts";

interface Passes {
  readonly passed: readonly string[];
  /** The rows whose program has changed since it passed. */
  readonly changed: readonly string[];
}

/** A whole repository gets only its table, which fits on one screen. */
export function renderList(
  table: ProgramTable,
  { passed, changed }: Passes,
  { flags, hasRows }: Pick<ProgramRequest, "flags" | "hasRows">,
  output: Output,
): string {
  const catalogue = renderRows([...table.keys()].map(withoutTargets), output, passed, changed);
  if (flags.named !== null) return catalogue;
  const marks = new Map<string, string>();
  for (const id of changed) marks.set(id, "changed");
  for (const id of passed) marks.set(id, "passed");
  const details = hasRows
    ? catalogue
    : `For a challenge's tests and limits: ${getCliName()} challenges 3 --list`;
  const hasGaps = listUnassigned(table).some(([, { isUnattempted }]) => !isUnattempted);
  const advice = hasGaps
    ? [`To name the missing programs in ${CONFIG_FILE}: ${getCliName()} challenges --save`]
    : [];
  return [renderProgramTable(table, marks), "", ...advice, details].join("\n");
}
