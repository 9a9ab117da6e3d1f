/**
 * Follows a value forwards, from where it was last known to be intact towards the node that sent the wrong reply. It
 * travels in messages, and through the state that a timer reads. A timer that sent nothing is on the path too.
 */
import { isReadOnly, type Subject } from "@gossip-glomers/diagnostics";
import {
  type ExecutedLine,
  type Execution,
  groupBy,
  isClient,
  isExactRecord,
  printExactJson,
  type Run,
} from "@gossip-glomers/history";
import { formatSource } from "../format.ts";
import { findActors, listBlamed } from "./blame.ts";
import type { Failure } from "./failure.ts";
import {
  callsServer,
  erasesValue,
  exchangesData,
  getStart,
  isAcknowledgement,
  isSetup,
  keepsValue,
  listState,
  listStatements,
  toOutcomeKey,
} from "./lines.ts";
import type { Links } from "./links.ts";

export interface ValuePath {
  /** The executions that the value passed through, or should have. Those nearest to the failure come first. */
  readonly carriers: readonly Execution[];
  /** The executions that produced the wrong reply, unless the value is known to have gone wrong before. */
  readonly repliers: readonly Execution[];
  /** The carrier that brought the value to the replying node. */
  readonly receiver?: Execution | undefined;
  /** Whether the value is known to have reached the replying node, which clears all senders. */
  readonly hasArrived: boolean;
}

interface Search {
  readonly executions: readonly Execution[];
  readonly run: Run;
  readonly links: Links;
  readonly subject: Subject;
  /** The node that sent the wrong reply. */
  readonly goal: string | undefined;
  /** The state that the wrong reply was made from. */
  readonly replyState: ReadonlySet<string>;
}

export function followValue(
  failure: Failure,
  executions: readonly Execution[],
  run: Run,
  links: Links,
): ValuePath {
  const { steps, subject } = failure;
  const erasers = executions.filter(({ lines }) => lines.some(erasesValue));
  if (erasers.length > 0) return { carriers: erasers, repliers: [], hasArrived: true };

  const wrong = steps.find(({ isWrong }) => isWrong) ?? steps.findLast(({ role }) => role === "answer");
  const actors = wrong === undefined ? [] : findActors(wrong, executions, run);
  const search = {
    executions,
    run,
    links,
    subject,
    goal: wrong?.node,
    replyState: listState(actors, "reads"),
  };
  const repliers = [...new Set([...actors, ...actors.flatMap((actor) => listCallees(actor, search))])];
  const witnesses = executions.filter(
    (execution) =>
      execution.isWitness === true && !repliers.includes(execution) && mayCarry(execution, search),
  );

  const cause = steps.find(({ isGuilty }) => isGuilty);
  if (cause !== undefined && cause !== wrong && findActors(cause, executions, run).length > 0) {
    const blamed = listBlamed(failure, executions, run);
    // A lost message contained the value, so its sender had received that correctly.
    const receivers = witnesses.filter(({ node }) => node === cause.node && cause.role !== "lost");
    const others = extendPath([...blamed, ...receivers], search, cause.to !== wrong?.node);
    return { carriers: [...new Set([...blamed, ...others])], repliers: [], hasArrived: false };
  }

  const arrival = witnesses.find(
    (execution) => execution.node === search.goal && wasGiven(execution, search),
  );
  if (arrival !== undefined) return { carriers: [arrival], repliers, receiver: arrival, hasArrived: true };
  const write =
    findWrite(witnesses, search) ??
    findWrite(
      executions.filter((each) => precedes(each, actors)),
      search,
    );
  const senders = witnesses.flatMap(({ message }) => links.listSenders(message ?? -1));
  const told = [...witnesses.toReversed(), ...senders.map(({ execution }) => execution).reverse()];
  const path = extendPath(write === undefined ? told : [write, ...told], search, true);
  const carriers = path.filter((carrier) => !repliers.includes(carrier));
  const [receiver, ...others] = carriers.filter(
    (each) => each.node === search.goal && write && !precedes(each, [write]),
  );
  const isOnlyReceiver = subject.key !== undefined && write?.isWitness === true && others.length === 0;
  return { carriers, repliers, receiver: isOnlyReceiver ? receiver : undefined, hasArrived: false };
}

function precedes(execution: Execution, others: readonly Execution[]): boolean {
  return others.every((other) => getStart(execution) < getStart(other));
}

/** Returns the latest handler of a client's request that changes the subject. */
function findWrite(candidates: readonly Execution[], search: Search): Execution | undefined {
  const writes = [...search.run.operationEvents.values()].filter(({ op }) => !isReadOnly(op));
  const requests = new Set(writes.map(({ request }) => request));
  return candidates.findLast(
    (execution) => requests.has(execution.message ?? -1) && mayCarry(execution, search),
  );
}

/** Searches breadth first, and returns the executions that ran any new line, the latest first. */
function extendPath(starts: readonly Execution[], search: Search, followsMessages: boolean): Execution[] {
  const path: Execution[] = [];
  const known = new Set<string>();
  const reached = new Set(starts);
  for (const execution of reached) {
    const keys = listStatements(execution).map(toOutcomeKey);
    const isNew = keys.some((key) => !known.has(key));
    if (isNew) path.push(execution);
    else if (!starts.includes(execution)) continue;
    for (const key of keys) known.add(key);
    for (const callee of listCallees(execution, search)) reached.add(callee);
    for (const rest of listContinuations(execution, search)) reached.add(rest);
    const isAtGoal = execution.node === search.goal;
    if (isAtGoal && [...listState([execution], "writes")].some((name) => search.replyState.has(name)))
      continue;
    const receivers = followsMessages && !isAtGoal ? listReceivers(execution, search) : [];
    for (const next of [...receivers, ...listForwarders(execution, search)]) reached.add(next);
  }
  return path.sort((a, b) => getStart(b) - getStart(a));
}

/** Returns the handlers on other nodes that answered an execution's requests with data, as a leader does. */
function listCallees(caller: Execution, search: Search): Execution[] {
  // Skip the replies to another node's timer, because they lead away from the replying node.
  if (caller.message === null && caller.node !== search.goal) return [];
  const replies = listMessages(caller).filter((id) => !isAcknowledgement(id, search.run));
  const senders = replies.flatMap((id) => search.links.listSenders(id)).map(({ execution }) => execution);
  return senders.filter((sender) => sender !== caller && mayCarry(sender, search));
}

/** A background thread whose call has timed out goes on in a new execution, which handles the error. */
function listContinuations({ node, lines }: Execution, { executions }: Search): Execution[] {
  const lastLines = new Map(lines.map((line) => [line.thread, line]));
  const calls = [...lastLines.values()].filter(
    ({ messages, waited }) => messages.length > 0 && waited !== undefined,
  );
  return calls.flatMap((call) => {
    const continues = ({ thread, order = 0 }: ExecutedLine): boolean =>
      thread === call.thread && order > (call.order ?? 0);
    return (
      executions.find(
        (other) => other.node === node && other.message === null && other.lines.some(continues),
      ) ?? []
    );
  });
}

/** Returns the handler of an execution's message on the replying node, or else one that may pass the value on. */
function listReceivers(sender: Execution, search: Search): Execution[] {
  const sent = listMessages(sender).filter((id) => !isAcknowledgement(id, search.run));
  const receivers = sent.flatMap((id) => search.links.listReceivers(id));
  const carriers = receivers.filter((receiver) => receiver !== sender && mayCarry(receiver, search));
  const direct = carriers.filter(({ node }) => node === search.goal);
  return (direct.length > 0 ? direct : carriers).slice(0, 1);
}

/** Returns the next run of each timer, and of each handler of the replying node's query, that reads what an execution stored. */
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
  const timers = local.filter((other) => other.message === null && !isSetup(other, run));
  const isReader = (other: Execution): boolean => listStatements(other).some(readsStored);
  const readers = [...timers, ...local.filter(answersPeer)].filter(isReader);
  // If the value is stuck and nothing reads the stored state, show what the timers read instead.
  const isDelivered = (line: ExecutedLine): boolean => !line.messages.some((id) => run.drops.has(id));
  const calls = writer.lines.filter((line) => callsServer(line, run));
  const hasSent = calls.length > 0 && calls.every(isDelivered);
  const isStranded = readers.length === 0 && writer.node !== goal && !hasSent;
  // A background loop that ran only once did so during the setup.
  const startups = local.filter((other) => isSetup(other, run) && isReader(other) && mayRepeat(other));
  if (isStranded && startups.length > 0) return startups;
  const forwarders: Execution[] = [];
  for (const runs of groupBy(isStranded ? timers : readers, toEntryKey).values()) {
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

/** Whether an execution's message mentions the subject. A timer may be about any subject. */
function mayCarry({ message, wasGivenValue }: Execution, { subject, run }: Search): boolean {
  const body = run.messages.get(message ?? -1)?.body;
  const wanted = (subject.key ?? subject.value)?.replaceAll('"', "");
  if (wasGivenValue === true || wanted === undefined || !isExactRecord(body)) return true;
  const { msg_id: _id, in_reply_to: _requestId, ...payload } = body;
  return printExactJson(payload)
    .split(/[^\w.]+/)
    .includes(wanted);
}

/** A number in a peer's message may equal the missing value by chance, so this requires more than `mayCarry`. */
function wasGiven({ message, lines, wasGivenValue }: Execution, { subject, run }: Search): boolean {
  if (subject.value === undefined) return false;
  const isFromClient = isClient(run.messages.get(message ?? -1)?.src ?? "");
  return wasGivenValue === true || subject.wasRead === true || isFromClient || lines.some(keepsValue);
}
