/** Shows which program solves which part, and why. */
import type { Part } from "@gossip-glomers/challenges";
import type { ChosenProgram, NoChoice } from "@gossip-glomers/programs/find/choose-program";
import { isNamedForGoal } from "@gossip-glomers/programs/find/discovery/rank-programs";
import { explainChoice, formatSubject } from "../../program/describe-program.ts";
import type { ProgramTable } from "../assign/assign-programs.ts";

interface TableLine {
  readonly ids: readonly string[];
  readonly program: string;
  readonly reason: string;
  readonly status: string;
}

/** Caps the width of the program column. A longer name overflows its cell. */
const MAX_PROGRAM_WIDTH = 50;

/** How many equally likely programs a row names. */
const MAX_NAMED_CONTENDERS = 3;

const COLUMN_GAP = "   ";

export const NOT_ATTEMPTED = "not attempted";
export const NONE_FOUND = "none found";

/**
 * Renders the table. Consecutive parts with the same program and status share a line. That line shows the
 * first part's reason.
 *
 * @param statuses - the status of each part, by id. If empty, the status column is omitted.
 */
export function renderProgramTable(
  table: ProgramTable,
  statuses: ReadonlyMap<string, string> = new Map(),
): string {
  const lines: TableLine[] = [];
  for (const [part, choice] of table) {
    const line = { ...describePart(part, choice), status: statuses.get(part.id) ?? "" };
    const previous = lines.at(-1);
    const isAlike = previous?.program === line.program && previous.status === line.status;
    // Parts without a program share a line only if the reason is the same too.
    if (isAlike && ("subject" in choice || previous.reason === line.reason)) {
      lines[lines.length - 1] = { ...previous, ids: [...previous.ids, part.id] };
    } else {
      lines.push(line);
    }
  }
  const cells = [
    { parts: "Part", program: "Program", reason: "Why this program", status: "Status" },
    ...lines.map((line) => ({ ...line, parts: formatRange(line.ids) })),
  ];
  const partsWidth = Math.max(...cells.map(({ parts }) => parts.length));
  const widths = cells.map(({ program }) => program.length).filter((width) => width <= MAX_PROGRAM_WIDTH);
  const programWidth = Math.max(...widths);
  const statusWidth = Math.max(...cells.map(({ status }) => status.length));
  const rows = cells.map(({ parts, program, reason, status }) => {
    const statusCells = statuses.size === 0 ? [] : [status.padEnd(statusWidth)];
    return [parts.padEnd(partsWidth), ...statusCells, program.padEnd(programWidth), reason]
      .join(COLUMN_GAP)
      .trimEnd();
  });
  return rows.join("\n");
}

function describePart({ id }: Part, choice: ChosenProgram | NoChoice): Omit<TableLine, "status"> {
  if ("subject" in choice)
    return { ids: [id], program: formatSubject(choice.entry), reason: explainChoice(choice) };
  const { contenders } = choice;
  if (choice.isUnattempted) return { ids: [id], program: NOT_ATTEMPTED, reason: "" };
  if (contenders.length === 0)
    return { ids: [id], program: NONE_FOUND, reason: suggestProgramByName(choice) };
  const names = contenders.map(({ candidate, args }) => {
    const variables = Object.entries(candidate.launch.options.env ?? {}).map((pair) => pair.join("="));
    return [...variables, candidate.entry, ...args].join(" ");
  });
  const shown =
    names.length > MAX_NAMED_CONTENDERS ? [...names.slice(0, MAX_NAMED_CONTENDERS - 1), "…"] : names;
  const reason = contenders.length > 1 ? "they fit equally well" : "not certain";
  return { ids: [id], program: `${shown.join(" or ")}?`, reason };
}

/**
 * Suggests a program whose name matches the part. We found no handlers in it, but may simply not recognise
 * them.
 */
function suggestProgramByName({ ranked }: NoChoice): string {
  const match = ranked.find((program) => program.candidate.isNode && isNamedForGoal(program));
  if (match === undefined) return "";
  return `${formatSubject({ ...match.candidate.launch.options, args: [] })} shows no handler, so it runs only if you name it`;
}

function formatRange(ids: readonly string[]): string {
  return ids.length > 2 ? `${ids[0]}–${ids.at(-1)}` : ids.join(" ");
}
