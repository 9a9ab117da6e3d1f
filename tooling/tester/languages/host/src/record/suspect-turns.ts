/**
 * Chooses the turn in which a worker loop may have lost its job (see `turns.ts`). This is only a guess, so a
 * listing shows the turn without blaming it.
 */
import { bodyField, isClient, type SendEvent, typeOf } from "@gossip-glomers/trace";
import type { Draft, DraftLine, RunRecords } from "./drafts.ts";
import { hasInPayload } from "./interference/relevance.ts";
import { selectState } from "./origins.ts";
import { holdsMissingValue } from "./printed-values.ts";

/** The lines of one turn, oldest first. */
type TurnLines = readonly DraftLine[];

/**
 * Labels at most one turn among a process's executions, and returns the turn's execution.
 *
 * @param replier - the node that sent the wrong reply. If there is a worker per peer, we prefer this node's.
 */
export function labelSuspectTurn(
  drafts: readonly Draft[],
  replier: string | undefined,
  run: RunRecords,
): Draft[] {
  const lines = drafts.flatMap((draft) => draft.lines.filter(({ turn }) => turn?.draft === draft));
  // If the report cites a message in which a worker forwarded the value, the listing follows that message
  // instead.
  const wasForwarded = listMessages(lines, run).some(
    (message) => run.cited.has(message.id) && hasInPayload(message, run.value),
  );
  const isAboutKey = run.value !== undefined && !run.isValueMissing;
  if (wasForwarded || isAboutKey) return [];

  const turns = [...Map.groupBy(lines, ({ turn }) => turn).values()];
  const suspects = listSuspects(turns, run);
  const turnsForReplier = turns.filter((turn) =>
    listMessages(turn, run).some(({ dest }) => dest === replier),
  );
  const preferredThreads = new Set(turnsForReplier.map(getThread));
  const chosen = suspects.find((turn) => preferredThreads.has(getThread(turn))) ?? suspects[0] ?? [];
  for (const line of chosen) line.isInSuspectTurn = true;
  return chosen.slice(0, 1).map(({ draft }) => draft);
}

/**
 * Lists the candidates, best first. For a missing value, these are the turns that held it, oldest first. A
 * wrong total has no value to look for, so there they are the turns whose last request failed, newest first.
 */
function listSuspects(turns: readonly TurnLines[], run: RunRecords): TurnLines[] {
  if (run.value === undefined) return turns.filter((turn) => hasFailedRequest(turn, run)).reverse();
  // Skip the lines that write state, because they show the whole queue, including the jobs of later turns.
  const takesValue = (line: DraftLine): boolean =>
    selectState(line.statement.writes, line.draft).length === 0 && holdsMissingValue(line, run);
  return turns.filter((turn) => turn.some(takesValue));
}

/**
 * Whether the turn's last exchange with a node or service ended in an error, or in a request without a reply.
 */
function hasFailedRequest(turn: TurnLines, run: RunRecords): boolean {
  const last = listMessages(turn, run).findLast(({ dest }) => !isClient(dest));
  if (last === undefined) return false;
  const isRequest = bodyField(last, "in_reply_to") === undefined && bodyField(last, "msg_id") !== undefined;
  return isRequest || typeOf(last) === "error";
}

/** Lists the messages that the lines sent, and the replies to them. */
function listMessages(lines: readonly DraftLine[], run: RunRecords): SendEvent[] {
  const ids = lines.flatMap(({ messages }) => messages);
  return ids.flatMap((id) => run.messages.get(id) ?? []);
}

function getThread(turn: TurnLines): number | undefined {
  return turn[0]?.thread;
}
