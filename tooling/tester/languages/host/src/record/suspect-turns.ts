/** Chooses the turn in which a worker may have lost its work. A listing includes it, but does not blame it. */
import { bodyField, isClient, typeOf } from "@gossip-glomers/trace";
import { type Draft, type DraftLine, holdsMissingValue, type RunRecords } from "./drafts.ts";
import { hasInPayload } from "./interference/relevance.ts";
import { selectState } from "./origins.ts";

/**
 * Labels at most one turn on the node, and returns its execution. If a value is missing, that is the first turn
 * that held it. A wrong total has no value to look for, so there it is the last turn whose last request failed.
 *
 * @param goal - the node that sent the wrong reply. Of the workers for several peers, we prefer the one for it.
 */
export function labelSuspectTurn(
  drafts: readonly Draft[],
  goal: string | undefined,
  run: RunRecords,
): Draft[] {
  const lines = drafts.flatMap((draft) => draft.lines.filter(({ turn }) => turn?.draft === draft));
  const listSent = (turn: readonly DraftLine[]) =>
    turn.flatMap(({ messages }) => messages.flatMap((id) => run.messages.get(id) ?? []));
  // If the report cites a message in which a worker passed the value on, the listing follows that message.
  const isPassedOn = listSent(lines).some((sent) => run.cited.has(sent.id) && hasInPayload(sent, run.value));
  if (isPassedOn || (run.value !== undefined && !run.isValueMissing)) return [];

  // A line that writes state shows the whole queue, including work for later turns.
  const takesValue = (line: DraftLine): boolean =>
    selectState(line.statement.writes, line.draft).length === 0 && holdsMissingValue(line, run);
  const hasFailed = (turn: readonly DraftLine[]): boolean => {
    const last = listSent(turn).findLast(({ dest }) => !isClient(dest));
    if (last === undefined) return false;
    const isRequest = bodyField(last, "in_reply_to") === undefined && bodyField(last, "msg_id") !== undefined;
    return isRequest || typeOf(last) === "error";
  };
  const turns = [...Map.groupBy(lines, ({ turn }) => turn).values()];
  const suspects =
    run.value === undefined
      ? turns.filter(hasFailed).reverse()
      : turns.filter((turn) => turn.some(takesValue));
  const forGoal = turns.filter((turn) => listSent(turn).some(({ dest }) => dest === goal));
  const threads = new Set(forGoal.map(([header]) => header?.thread));
  const chosen = suspects.find(([header]) => threads.has(header?.thread)) ?? suspects[0] ?? [];
  for (const line of chosen) line.isInSuspectTurn = true;
  return chosen.slice(0, 1).map(({ draft }) => draft);
}
