/**
 * Follows a value forwards from one execution (a node's work for one message or timer tick) to the next. The
 * value moves on in a message, or through state that a timer or a handler later reads.
 */
import type { FailureTopic } from "@gossip-glomers/diagnostics";
import { type Execution, isExactRecord, printExactJson, type Run } from "@gossip-glomers/trace";
import { formatSource } from "../format.ts";
import {
  callsServer,
  exchangesData,
  getStart,
  isAcknowledgement,
  isInSuspectTurn,
  isSetup,
  listState,
  listStatements,
  removesValue,
  toOutcomeKey,
} from "./lines.ts";
import type { Links } from "./links.ts";

/** The inputs that stay the same while a value is followed. */
export interface Search {
  readonly executions: readonly Execution[];
  readonly run: Run;
  readonly links: Links;
  readonly topic: FailureTopic;
  /** The node that sent the wrong reply. */
  readonly replier: string | undefined;
  /** The state that the wrong reply was made from. */
  readonly replyState: ReadonlySet<string>;
}

/**
 * Follows a value through executions, breadth-first. Keeps an execution only if it ran a line that the search
 * has not seen yet. Returns the latest execution first.
 *
 * Unless `followsMessages` is set, the search stays on the nodes of `starts`.
 */
export function extendPath(
  starts: readonly Execution[],
  search: Search,
  { followsMessages }: { readonly followsMessages: boolean },
): Execution[] {
  const path: Execution[] = [];
  const seenLines = new Set<string>();
  const reached = new Set(starts);
  for (const execution of reached) {
    const keys = listStatements(execution).map(toOutcomeKey);
    const isNew = keys.some((key) => !seenLines.has(key));
    if (isNew) path.push(execution);
    else if (!starts.includes(execution)) continue;
    for (const key of keys) seenLines.add(key);
    const isOnReplier = execution.node === search.replier;
    // Stop once the value has reached the state that the wrong reply was built from.
    if (isOnReplier && writesAnyOf(execution, search.replyState)) continue;
    const receivers = followsMessages && !isOnReplier ? listReceivers(execution, search) : [];
    for (const next of [...receivers, ...listForwarders(execution, search)]) reached.add(next);
  }
  return path.sort((a, b) => getStart(b) - getStart(a));
}

/** Returns the handlers on other nodes, such as a leader, that replied to `caller` with data. */
export function listCallees(caller: Execution, search: Search): Execution[] {
  const replies = listMessages(caller).filter((id) => !isAcknowledgement(id, search.run));
  const senders = replies.flatMap((id) => search.links.listSenders(id)).map(({ execution }) => execution);
  return senders.filter((sender) => sender !== caller && mayCarry(sender, search));
}

/** Returns one handler of the sender's messages, preferably on the node that sent the wrong reply. */
function listReceivers(sender: Execution, search: Search): Execution[] {
  const sent = listMessages(sender).filter((id) => !isAcknowledgement(id, search.run));
  const receivers = sent.flatMap((id) => search.links.listReceivers(id));
  const carriers = receivers.filter((receiver) => receiver !== sender && mayCarry(receiver, search));
  const direct = carriers.filter(({ node }) => node === search.replier);
  return (direct.length > 0 ? direct : carriers).slice(0, 1);
}

/** Finds the later executions on `writer`'s node that could have passed on the state that `writer` stored. */
function listForwarders(writer: Execution, search: Search): Execution[] {
  const { executions, run, replier } = search;
  const onNode = executions.filter((other) => other.node === writer.node && other !== writer);

  // Recordings of earlier releases name the line that read the state.
  const retry = writer.lines.find((line) => line.retry !== undefined)?.retry;
  if (retry !== undefined) return onNode.filter(({ lines }) => lines.some(({ order }) => order === retry));
  // Once the value is gone from the sender's state, no later execution could pass it on.
  if ([writer, ...onNode].some(({ lines }) => lines.some(removesValue))) return [];
  const suspect = onNode.find(({ lines }) => lines.some(isInSuspectTurn));
  if (suspect !== undefined) return [suspect];

  const stored = listState([writer], "writes");
  const readsStored = (execution: Execution): boolean =>
    listStatements(execution).some(({ reads = [] }) => reads.some((name) => stored.has(name)));
  const timers = onNode.filter((other) => other.message === null && !isSetup(other, run));
  const queryHandlers = onNode.filter(
    (other) => answersReplier(other, search) && !writesAnyOf(other, stored),
  );
  const readers = [...timers, ...queryHandlers].filter(readsStored);
  if (readers.length > 0 || writer.node === replier || hasSentWithoutLoss(writer, run)) {
    return pickNextRuns(readers, writer, timers, search);
  }

  // The value never left this node, and no timer reads it. A background loop that ran only once is recorded
  // as part of the setup, so look there. Otherwise show the timers anyway, to reveal what they read instead.
  const setupLoops = onNode.filter((other) => isSetup(other, run) && readsStored(other) && mayRepeat(other));
  return setupLoops.length > 0 ? setupLoops : pickNextRuns(timers, writer, timers, search);
}

/**
 * Picks one run of each timer or handler among `candidates`. Prefers a run after `writer` that sent data,
 * above all to the replying node. If a timer never ran after `writer`, picks its last run.
 */
function pickNextRuns(
  candidates: readonly Execution[],
  writer: Execution,
  timers: readonly Execution[],
  search: Search,
): Execution[] {
  const picked: Execution[] = [];
  for (const runs of Map.groupBy(candidates, toEntryKey).values()) {
    const later = runs.filter((other) => getStart(other) > getStart(writer));
    const next =
      later.find((other) => sendsToReplier(other, search)) ??
      later.find(({ lines }) => lines.some((line) => exchangesData(line, search.run))) ??
      later[0] ??
      runs.findLast((other) => timers.includes(other));
    if (next !== undefined) picked.push(next);
  }
  return picked;
}

function writesAnyOf(execution: Execution, state: ReadonlySet<string>): boolean {
  return [...listState([execution], "writes")].some((name) => state.has(name));
}

function sendsToReplier(execution: Execution, { run, replier }: Search): boolean {
  return listMessages(execution).some(
    (id) => run.messages.get(id)?.dest === replier && !isAcknowledgement(id, run),
  );
}

/** Whether an execution handled a message from the replying node, and sent data back. */
function answersReplier(execution: Execution, search: Search): boolean {
  const src = search.run.messages.get(execution.message ?? -1)?.src;
  return src === search.replier && sendsToReplier(execution, search);
}

/** Whether an execution sent requests to nodes or services, and no request or reply was dropped. */
function hasSentWithoutLoss({ lines }: Execution, run: Run): boolean {
  const calls = lines.filter((line) => callsServer(line, run));
  return calls.length > 0 && !calls.some(({ messages }) => messages.some((id) => run.drops.has(id)));
}

/** Whether an execution contains a wait or a loop, as a background worker does. */
function mayRepeat(execution: Execution): boolean {
  return listStatements(execution).some(
    ({ waited, action, role }) => role !== "plumbing" && (waited !== undefined || action === "loop"),
  );
}

/** Identifies a handler or a timer by its first statement. */
function toEntryKey(execution: Execution): string {
  const [first] = listStatements(execution);
  return first === undefined ? "" : formatSource(first);
}

function listMessages({ lines }: Execution): number[] {
  return lines.flatMap(({ messages }) => messages);
}

/** Whether an execution's message mentions the failing key or value. Always true for a timer. */
export function mayCarry(
  { message, wasGivenValue }: Execution,
  { topic, run }: Pick<Search, "topic" | "run">,
): boolean {
  const body = run.messages.get(message ?? -1)?.body;
  const wanted = (topic.key ?? topic.value)?.replaceAll('"', "");
  if (wasGivenValue === true || wanted === undefined || !isExactRecord(body)) return true;
  const { msg_id: _id, in_reply_to: _requestId, ...payload } = body;
  return containsWord(printExactJson(payload), wanted);
}

/** Skips a match inside a longer name or number: "log-5" contains 5, but "15" and "1.5" do not. */
function containsWord(text: string, word: string): boolean {
  if (word === "") return true;
  for (let start = text.indexOf(word); start !== -1; start = text.indexOf(word, start + 1)) {
    const neighbours = text.charAt(start - 1) + text.charAt(start + word.length);
    if (!/[\w.]/.test(neighbours)) return true;
  }
  return false;
}
