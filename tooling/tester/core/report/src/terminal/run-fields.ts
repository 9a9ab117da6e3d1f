/** Renders the labelled fields that close a report: the date, the files, and the command that repeats it. */
import type { RunResult } from "@gossip-glomers/engine";
import { DEFAULT_COLUMNS } from "./style.ts";
import { renderCommand, renderField } from "./text.ts";

/**
 * Renders the simulated date, if a node read it. A node may work on the user's current date but fail on the
 * simulated one, for example if its ids overflow.
 */
export function renderDate(
  { wallClockDay }: Pick<RunResult, "wallClockDay">,
  columns: number = DEFAULT_COLUMNS,
): readonly string[] {
  return wallClockDay === undefined ? [] : [renderField("Date", describeDate(wallClockDay), columns)];
}

export function describeDate(wallClockDay: string): string {
  return `The simulated date was ${wallClockDay}. To change it, pass --start-date.`;
}

/** Names the run's HTML report and its nodes' logs, if the caller has them. */
export function renderFileFields(page: string | null, logs: string | undefined): readonly string[] {
  const fields: string[] = [];
  if (page !== null) fields.push(renderField("HTML", page));
  if (logs !== undefined) fields.push(renderField("Logs", logs));
  return fields;
}

/** Renders a run's folder, and the command that replays it. */
export function renderRunLocation(
  store: string,
  again: string,
  againLabel = "Again",
  commandColumns?: number,
): string {
  return `${renderField("Store", store)}\n${renderCommand(againLabel, again, commandColumns)}`;
}
