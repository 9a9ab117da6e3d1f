/** Finds where a value went from an execution: into a message, or into state that a timer reads. */
import type { FailureSubject } from "@gossip-glomers/diagnostics";
import {
  type ExecutedLine,
  type Execution,
  isExactRecord,
  printExactJson,
  type Run,
} from "@gossip-glomers/trace";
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

export interface Search {
  readonly executions: readonly Execution[];
  readonly run: Run;
  readonly links: Links;
  readonly subject: FailureSubject;
  /** The node that sent the wrong reply. */
  readonly goal: string | undefined;
  /** The state that the wrong reply was made from. */
  readonly replyState: ReadonlySet<string>;
}

/**
 * Follows a value through executions, breadth-first. Keeps an execution only if it ran a line that the search
 * has not seen yet. Returns the latest execution first.
 */
export function extendPath(
  starts: readonly Execution[],
  search: Search,
  followsMessages: boolean,
): Execution[] {
  const path: Execution[] = [];
  const known = new Set<string>();
  const reached = new Set(starts);
  for (const execution of reached) {
    const keys = listStatements(execution).map(toOutcomeKey);
    const isNew = keys.some((key) => !known.has(key));
    if (isNew) path.push(execution);
    else if (!starts.includes(execution)) continue;
    for (const key of keys) known.add(key);
    const isAtGoal = execution.node === search.goal;
    if (isAtGoal && [...listState([execution], "writes")].some((name) => search.replyState.has(name)))
      continue;
    const receivers = followsMessages && !isAtGoal ? listReceivers(execution, search) : [];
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
  const direct = carriers.filter(({ node }) => node === search.goal);
  return (direct.length > 0 ? direct : carriers).slice(0, 1);
}

/**
 * Finds the executions that could pass on what `writer` stored. Considers timers, and handlers of queries
 * from `goal`. Returns the next run of each one that reads the stored state.
 */
function listForwarders(writer: Execution, { executions, run, goal }: Search): Execution[] {
  const stored = listState([writer], "writes");
  const readsStored = ({ reads = [] }: ExecutedLine): boolean => reads.some((name) => stored.has(name));
  const sendsTo = (execution: Execution, node: string | undefined): boolean =>
    listMessages(execution).some((id) => run.messages.get(id)?.dest === node && !isAcknowledgement(id, run));
  const answersPeer = (execution: Execution): boolean => {
    const src = run.messages.get(execution.message ?? -1)?.src;
    const isUpdate = [...listState([execution], "writes")].some((name) => stored.has(name));
    return src === goal && !isUpdate && sendsTo(execution, goal);
  };
  const local = executions.filter((other) => other.node === writer.node && other !== writer);
  const retry = writer.lines.find((line) => line.retry !== undefined)?.retry;
  if (retry !== undefined) return local.filter(({ lines }) => lines.some(({ order }) => order === retry));
  // Once the value is gone from the sender's state, no later execution could pass it on.
  if ([writer, ...local].some(({ lines }) => lines.some(removesValue))) return [];
  const suspect = local.find(({ lines }) => lines.some(isInSuspectTurn));
  if (suspect !== undefined) return [suspect];
  const timers = local.filter((other) => other.message === null && !isSetup(other, run));
  const isReader = (other: Execution): boolean => listStatements(other).some(readsStored);
  const readers = [...timers, ...local.filter(answersPeer)].filter(isReader);
  // If the value never left this node and nothing reads it, show the timers anyway, to reveal what they read
  // instead.
  const isDelivered = (line: ExecutedLine): boolean => !line.messages.some((id) => run.drops.has(id));
  const calls = writer.lines.filter((line) => callsServer(line, run));
  const hasSent = calls.length > 0 && calls.every(isDelivered);
  const isStranded = readers.length === 0 && writer.node !== goal && !hasSent;
  // Also search the setup executions. A background loop is recorded there if it ran only once.
  const startups = local.filter((other) => isSetup(other, run) && isReader(other) && mayRepeat(other));
  if (isStranded && startups.length > 0) return startups;
  const forwarders: Execution[] = [];
  for (const runs of Map.groupBy(isStranded ? timers : readers, toEntryKey).values()) {
    const later = runs.filter((other) => getStart(other) > getStart(writer));
    const next =
      later.find((other) => sendsTo(other, goal)) ??
      later.find(({ lines }) => lines.some((line) => exchangesData(line, run))) ??
      later[0] ??
      runs.findLast((other) => timers.includes(other));
    if (next !== undefined) forwarders.push(next);
  }
  return forwarders;
}

function mayRepeat(execution: Execution): boolean {
  return listStatements(execution).some(
    ({ waited, action, role }) => role !== "plumbing" && (waited !== undefined || action === "loop"),
  );
}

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
  { subject, run }: Pick<Search, "subject" | "run">,
): boolean {
  const body = run.messages.get(message ?? -1)?.body;
  const wanted = (subject.key ?? subject.value)?.replaceAll('"', "");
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
