/**
 * Finds the nodes of a Maelstrom run that stopped sending, although client requests still reached them.
 *
 * Such a node has exited, hangs, or was muted by Maelstrom (MAELSTROM.md 4.2). The journal cannot tell these
 * cases apart, and Maelstrom's results only show slow operations. We skip a node if `jepsen.log` names the
 * cause, because that node already has a finding.
 */
import {
  isClient,
  isUnswappedReply,
  type JournalEvent,
  type Nanoseconds,
  type Run,
  type StoredRun,
} from "@gossip-glomers/trace";
import { type Finding, plainFinding } from "../finding/finding.ts";
import { phrase } from "../wording/phrase.ts";
import { describeErrorsInLogs, describeLastError } from "./node-logs.ts";

/**
 * A request counts as unanswered only if it arrived at least this long before the journal ends. A healthy
 * node replies sooner.
 */
const MIN_SILENCE_NS = 1e9;
const MAX_SHOWN_REQUESTS = 5;
const MAX_SHOWN_LOG_LINES = 3;

interface Silence {
  /** The time of the node's last message, or null if it never sent one. */
  readonly since: Nanoseconds | null;
  /** The client requests that arrived after the node's last message. */
  readonly unanswered: JournalEvent[];
}

/**
 * @param faultyNodes - the nodes whose silence is already explained
 * @param messages - supplies the timestamps to report. The journal's timestamps differ, because its clock
 * starts earlier.
 */
export function findSilentNodes(
  { journal, nodeLogs }: Pick<StoredRun, "journal" | "nodeLogs">,
  faultyNodes: ReadonlySet<string>,
  messages?: Run["messages"],
): readonly Finding[] {
  if (journal === null) return [];
  const endTime = journal.reduce((latest, { time }) => Math.max(latest, time), 0);
  const findings: Finding[] = [];
  for (const [node, silence] of findFinalSilences(journal, messages)) {
    const [firstRequest] = silence.unanswered;
    const isSilent = firstRequest !== undefined && endTime - firstRequest.time >= MIN_SILENCE_NS;
    if (isSilent && !faultyNodes.has(node)) {
      findings.push(explainSilence(node, silence, nodeLogs.get(node) ?? []));
    }
  }
  return findings;
}

function findFinalSilences(
  journal: readonly JournalEvent[],
  messages: Run["messages"] | undefined,
): ReadonlyMap<string, Silence> {
  const silences = new Map<string, Silence>();
  for (const event of journal) {
    const { id, src, dest } = event.message;
    const sender = isUnswappedReply(event.message) ? dest : src;
    if (event.type === "send" && !isClient(sender)) {
      silences.set(sender, { since: messages?.get(id)?.at ?? event.time, unanswered: [] });
    } else if (event.type === "recv" && isClient(sender)) {
      const silence = silences.getOrInsertComputed(dest, () => ({ since: null, unanswered: [] }));
      silence.unanswered.push(event);
    }
  }
  return silences;
}

function explainSilence(node: string, { since, unanswered }: Silence, log: readonly string[]): Finding {
  // Look for errors in the node's log, in case the node exited. When several nodes exit, Maelstrom reports
  // only one.
  const errors = [
    ...describeErrorsInLogs(new Map([[node, log]])).slice(0, 1),
    ...describeLastError(node, log),
  ];
  return plainFinding("silent-node", "warning", {
    headline: phrase("fell-silent", { node, since }),
    because: [
      phrase("requests-after-silence", { count: unanswered.length }),
      ...(errors.length > 0 ? errors : [phrase("advice-see-maelstrom-logs")]),
    ],
    node,
    messages: unanswered.slice(0, MAX_SHOWN_REQUESTS).map(({ message }) => message.id),
    details: log
      .slice(-MAX_SHOWN_LOG_LINES)
      .map((line) => phrase("detail-output", { stream: "stderr", line })),
  });
}
