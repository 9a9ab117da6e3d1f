/**
 * Records what a program does in one run, and selects the executions that explain a failure.
 *
 * The original run is not recorded. If it fails, it is replayed with a recorder. `drafts.ts` defines the
 * terms.
 */
import {
  type Execution,
  isNode,
  type Nanoseconds,
  type SendEvent,
  senderOf,
  type TraceEvent,
  typeOf,
  type Visit,
} from "@gossip-glomers/trace";
import { labelDamage } from "./damage.ts";
import {
  covers,
  type Draft,
  type DraftLine,
  listCallers,
  type RunRecords,
  type Statement,
  Tallies,
  toLineKey,
} from "./drafts.ts";
import { chooseRole, finishDraft, listConstantFacts } from "./finish-draft.ts";
import { labelInterference } from "./interference/find-interference.ts";
import { Relevance } from "./interference/relevance.ts";
import { labelLastWrites } from "./last-writes.ts";
import { addNeighbours } from "./neighbours.ts";
import { Origins } from "./origins.ts";
import { ProcessLog } from "./process-log.ts";
import { findStops, labelConfirmation } from "./resends.ts";
import { findLongStall, type Wait } from "./stalls.ts";
import { labelUnreachedRegistration, type MissingHandler } from "./start-up.ts";
import { labelSuspectTurn } from "./suspect-turns.ts";

/** The tolerance for comparing times, because the recording hooks round them to whole nanoseconds. */
const ROUNDING_NS: Nanoseconds = 10;

/** The language-specific part of a recorder. */
export interface ProcessObserver {
  /** The execution that ran last. A crash is attributed to it. */
  readonly latestDraft: Draft | undefined;
  noteSend(message: SendEvent): void;
  /** Called while the process writes `line` to its log. */
  noteLog?(line: string): void;
  /** Called while the process writes a line to stdout that is not JSON. */
  noteText?(text: string): void;
}

/** The time from a value's arrival at a node until the node sent it on in `message`. */
export interface Delay extends Wait {
  readonly message: number;
}

/** Says which executions a report needs. */
export interface Selection {
  /** Select the handlers and senders of these message ids. */
  readonly messages: ReadonlySet<number>;
  /** Trace the values in these messages back to the lines that stored them. */
  readonly followed?: ReadonlySet<number>;
  /** The ids of the wrong reply and its request. If set, look for an interference that explains them. */
  readonly wrong?: ReadonlySet<number> | undefined;
  /** If set, only an interference on this node can explain the wrong reply. */
  readonly blamedNode?: string | undefined;
  /** Also select the executions of these lines. */
  readonly visits: readonly Visit[];
  /** Also select the line at which the node was blocked during this wait. */
  readonly wait?: Wait | undefined;
  /** Also select the line at which the sender of a late message waited, while it held the value. */
  readonly delay?: Delay | undefined;
  /** Also select the first line with which this node printed text to stdout. */
  readonly printer?: string | undefined;
  /** The last message in which a node sent a lost value. If set, look for what stopped the resending. */
  readonly lastAttempt?: number | undefined;
  /** If set, also select the first tick, from this time on, of the timer that sent `lastAttempt`. */
  readonly healedAt?: Nanoseconds | undefined;
  /** If set, also select the last line that the node's start-up code reached. */
  readonly missingHandler?: MissingHandler | undefined;
}

/** The printed form of the key or value involved in a failure. */
export interface FailureTopic {
  readonly key?: string | undefined;
  /** A value missing from a read. */
  readonly value?: string | undefined;
}

export class Recorder {
  readonly #records: RunRecords = {
    cited: new Set(),
    drafts: [],
    stalls: [],
    messages: new Map(),
    assertions: new Tallies(),
    helpers: new Map(),
    plumbing: new Set(),
    texts: new Map(),
    lineCount: 0,
    now: () => 0,
  };
  /** The latest process of each node. */
  readonly #processes = new Map<string, ProcessObserver>();
  readonly #logs = new Map<string, ProcessLog>();
  /** The clock time that corresponds to trace time 0. Trace time stays at 0 until the nodes are set up. */
  #origin: Nanoseconds = 0;

  get lineCount(): number {
    return this.#records.lineCount;
  }

  /**
   * Records the handlers of `messages` in full. This includes every loop iteration that involves `key` or
   * `value`. Other handlers get less detail.
   */
  focusOn(messages: ReadonlySet<number>, { key, value }: FailureTopic): void {
    this.#records.value = key ?? value;
    this.#records.isValueMissing = key === undefined;
    this.#records.cited = messages;
  }

  /** Call this before the run, if `select` will get a `delay`. */
  recordWaits(): void {
    this.#records.waits = [];
  }

  addProcess<Observer extends ProcessObserver>(
    system: { readonly node: string; now(): Nanoseconds },
    createObserver: (log: ProcessLog) => Observer,
  ): Observer {
    this.#records.now = () => system.now();
    // A restart ends the previous process's stalls.
    this.#logs.get(system.node)?.endStalls();
    const log = new ProcessLog(system.node, this.#records);
    this.#logs.set(system.node, log);
    const observer = createObserver(log);
    this.#processes.set(system.node, observer);
    return observer;
  }

  /** Call this with each trace event as it happens. */
  write(event: TraceEvent): void {
    this.#origin = this.#records.now() - event.at;
    if (event.kind === "fault" && event.fault.fault === "exited") {
      const draft = this.#processes.get(event.node)?.latestDraft;
      if (draft !== undefined) draft.crashedAt = event.at;
      this.#logs.get(event.node)?.waits.noteExit();
    }
    if (event.kind === "fault" && event.fault.fault === "late-reply") {
      const draft = this.#processes.get(event.node)?.latestDraft;
      if (draft !== undefined) draft.lateReplyOrder ??= this.#records.lineCount;
    }
    if (event.kind === "fault" && event.fault.fault === "not-json")
      this.#processes.get(event.node)?.noteText?.(event.fault.line);
    if (event.kind === "log") this.#processes.get(event.node)?.noteLog?.(event.line);
    if (event.kind !== "send") return;
    if (typeOf(event) === "init_ok") this.#logs.get(senderOf(event))?.waits.noteInitialized();
    this.#records.messages.set(event.id, event);
    this.#processes.get(senderOf(event))?.noteSend(event);
  }

  /**
   * Returns the executions that a report needs, and labels their lines with what the analyses found. Call
   * this once, after the run.
   *
   * The executions that are directly involved in the failure are the *story*. If the report traces a value,
   * the result also contains a sample of the executions around the story.
   */
  select(selection: Selection): Execution[] {
    const { followed, wrong, blamedNode } = selection;
    const run = this.#records;
    for (const log of this.#logs.values()) log.waits.endAll();
    this.#attachVisits(selection.visits);

    const selected = new Set(this.#markSymptoms(selection).map(({ draft }) => draft));
    const origins = new Origins();
    for (const draft of this.#listInvolved(selection.messages)) {
      selected.add(draft);
      for (const related of this.#findRelated(draft, selection, origins)) selected.add(related);
    }
    if (wrong !== undefined) {
      for (const draft of labelInterference(run, wrong, blamedNode)) selected.add(draft);
    }

    const story = run.drafts.filter((draft) => selected.has(draft));
    const suspects = wrong === undefined ? [] : this.#labelSuspects(story, wrong);
    this.#endAtReply(story, wrong);
    const sample = followed?.size ? addNeighbours(story, run.drafts) : selected;
    return run.drafts
      .filter((draft) => sample.has(draft) || suspects.includes(draft))
      .map((draft) => ({ ...finishDraft(draft, run), at: this.#toTraceTime(draft.at) }));
  }

  #attachVisits(visits: readonly Visit[]): void {
    for (const visit of visits) {
      const line = this.#findLine(visit);
      if (line !== undefined) line.visits = line.visits.concat(visit);
    }
  }

  /**
   * Marks and returns the lines that stalled, failed to register a handler, delayed a value or printed text.
   */
  #markSymptoms({ wait, missingHandler, delay, printer }: Selection): DraftLine[] {
    const lines = [
      wait && this.#markStall(wait),
      missingHandler && labelUnreachedRegistration(this.#records.drafts, missingHandler),
      this.#markDelay(delay),
      this.#findPrint(printer),
    ];
    return lines.filter((line) => line !== undefined);
  }

  /**
   * Lists the executions that crashed, that handled, sent or awaited one of `messages`, that ran a requested
   * visit, or that were the first to run a type assertion that always fails.
   */
  #listInvolved(messages: ReadonlySet<number>): Draft[] {
    const involved: Draft[] = [];
    const failingAssertions = new Set<string>();
    for (const draft of this.#records.drafts) {
      let isInvolved = draft.crashedAt !== null || (draft.message !== null && messages.has(draft.message));
      for (const line of draft.lines) {
        isInvolved ||= line.visits.length > 0 || line.messages.some((id) => messages.has(id));
        if (draft.isSetup || listConstantFacts(line, this.#records).length === 0) continue;
        const key = toLineKey(line.statement);
        isInvolved ||= !failingAssertions.has(key);
        failingAssertions.add(key);
      }
      if (isInvolved && draft.lines.length > 0) involved.push(draft);
    }
    return involved;
  }

  /**
   * Finds the executions that explain what `draft` sent: those that stopped it from resending a value, the
   * tick that could have resent it, and those that wrote the state behind a followed message.
   */
  #findRelated(draft: Draft, selection: Selection, origins: Origins): Draft[] {
    const related = this.#markStops(draft, selection.lastAttempt).map((stop) => stop.draft);
    const nextTick = this.#findTickAfterHeal(draft, selection);
    if (nextTick !== undefined) related.push(nextTick);
    const sender = draft.lines.findLast((line) => line.messages.some((id) => selection.followed?.has(id)));
    if (sender === undefined) return related;
    return [...related, ...this.#follow(sender, origins).map((origin) => origin.draft)];
  }

  /**
   * Labels and returns the worker turns that may have lost the data, and the writes that the wrong reply
   * read.
   */
  #labelSuspects(story: readonly Draft[], wrong: ReadonlySet<number>): Draft[] {
    const run = this.#records;
    const replier = [...wrong].map((id) => run.messages.get(id)?.src ?? "").find(isNode);
    const processes = new Set(story.map(({ siblings }) => siblings));
    const turns = [...processes].flatMap((drafts) => labelSuspectTurn(drafts, replier, run));
    return [...turns, ...labelLastWrites(run, new Relevance(run, wrong))];
  }

  /**
   * Drops the lines that an execution ran after the wrong reply. They cannot have caused it, and may serve
   * other requests.
   */
  #endAtReply(story: readonly Draft[], wrong: ReadonlySet<number> | undefined): void {
    const senders = story.flatMap(({ lines }) =>
      lines.filter(({ messages }) => messages.some((id) => wrong?.has(id))),
    );
    const end = Math.max(...senders.map(({ sentAtOrder = Number.POSITIVE_INFINITY }) => sentAtOrder));
    for (const { draft } of senders) {
      const last = draft.lines.findLastIndex(({ order, interference }) => order <= end || interference);
      draft.omittedLineCount += draft.lines.splice(last + 1).length;
    }
  }

  /** If the node stalled during the wait, marks the stalled line and returns it. */
  #markStall(wait: Wait): DraftLine | undefined {
    const stall = findLongStall(this.#records.stalls, this.#toClockTimes(wait));
    if (stall === undefined) return undefined;
    const { line, hasEnded } = stall.last;
    line.facts.push({ kind: "stalled", duration: stall.duration, ...(hasEnded && { hasEnded }) });
    return line;
  }

  /** Notes the line at which the code that sent a late message spent most of the delay, and returns that line. */
  #markDelay(delay: Delay | undefined): DraftLine | undefined {
    if (delay === undefined) return undefined;
    const { drafts, waits = [] } = this.#records;
    const lines = drafts.flatMap((draft) => (draft.node === delay.node ? draft.lines : []));
    const sender = lines.find(({ messages }) => messages.includes(delay.message));
    if (sender === undefined) return undefined;
    // The value may have arrived during an earlier round of the same loop or timer.
    const isInSendersCode = ({ draft }: DraftLine): boolean =>
      draft === sender.draft || (draft.message === null && draft.counts.has(sender.statement));
    const ownWaits = waits.flatMap((wait) => {
      const line = [wait.line, ...listCallers(wait.line)].find((each) => this.#isLogic(each));
      return line !== undefined && (isInSendersCode(line) || isSameLoop(line, sender))
        ? { ...wait, line }
        : [];
    });
    const stall = findLongStall(ownWaits, this.#toClockTimes(delay));
    if (stall === undefined) return undefined;
    // A listing shows one iteration of a loop, so put the note on the one that sent the message.
    const line = stall.last.line.statement === sender.statement ? sender : stall.last.line;
    line.facts.push({ kind: "delayed", duration: stall.duration, count: stall.count });
    return line;
  }

  /** Searches all of the node's executions, because a node may print before it decodes its input. */
  #findPrint(node: string | undefined): DraftLine | undefined {
    const drafts = this.#records.drafts.filter((draft) => draft.node === node);
    return drafts.flatMap(({ lines }) => lines).find(({ printsText }) => printsText);
  }

  /** Marks the writes that stopped the resending. Returns them, and any send that shows their effect. */
  #markStops({ lines }: Draft, lastAttempt = -1): DraftLine[] {
    const sender = lines.find(({ messages }) => messages.includes(lastAttempt));
    const lost = this.#records.messages.get(lastAttempt);
    if (sender === undefined || lost === undefined) return [];
    const confirmation = labelConfirmation(sender, lost, this.#records);
    const stops = confirmation
      ? [confirmation.write]
      : findStops(sender, this.#listLatestVisits(sender), this.#records);
    for (const stop of stops) stop.stopsResending = true;
    return confirmation?.nextSend === undefined ? stops : [...stops, confirmation.nextSend];
  }

  /** If `draft` sent the last attempt, returns the first timer that ran any of its code after the heal. */
  #findTickAfterHeal(draft: Draft, { lastAttempt = -1, healedAt }: Selection): Draft | undefined {
    if (healedAt === undefined || !draft.lines.some(({ messages }) => messages.includes(lastAttempt)))
      return undefined;
    const ticks = draft.siblings.filter(
      ({ message, at }) => message === null && this.#toTraceTime(at) >= healedAt,
    );
    return ticks.find(({ lines }) =>
      lines.some((line) => draft.counts.has(line.statement) && this.#isLogic(line)),
    );
  }

  /** Returns the latest visit of each non-plumbing statement up to the send. */
  #listLatestVisits(sender: DraftLine): DraftLine[] {
    const end = sender.sentAtOrder ?? sender.order;
    const earlier = sender.draft.lines.filter((line) => line.order <= end && this.#isLogic(line));
    return [...new Map(earlier.map((line) => [line.statement, line])).values()];
  }

  #isLogic(line: DraftLine): boolean {
    return chooseRole(line, this.#records) !== "plumbing";
  }

  /**
   * Traces where the handler's data came from. Sets the `origins` of each line up to the send to the lines in
   * other executions that wrote the state it read. Returns all those origins.
   */
  #follow(sender: DraftLine, origins: Origins): DraftLine[] {
    const latestVisits = this.#listLatestVisits(sender);
    for (const line of latestVisits)
      line.origins = origins.find(line).filter((origin) => this.#isLogic(origin));
    const damage = labelDamage(sender, latestVisits, origins, this.#records);
    return [...damage, ...latestVisits.flatMap((line) => line.origins ?? [])];
  }

  #findLine(visit: Visit): DraftLine | undefined {
    const { drafts } = this.#records;
    // Match by goroutine id if there is one. Otherwise prefer the executions that handle the visit's message.
    const handlers = visit.goroutine === undefined ? drafts.filter((draft) => handles(draft, visit)) : [];
    return this.#findLatestLine(visit, handlers) ?? this.#findLatestLine(visit, drafts);
  }

  #findLatestLine(visit: Visit, drafts: readonly Draft[]): DraftLine | undefined {
    let latest: DraftLine | undefined;
    for (const draft of drafts) {
      if (draft.node !== visit.node) continue;
      for (const line of draft.lines) {
        const isSameThread = visit.goroutine === undefined || visit.goroutine === line.thread;
        const hasBegun = this.#toTraceTime(line.at) <= visit.by + ROUNDING_NS;
        if (isSameThread && hasBegun && isVisitOf(line.statement, visit) && line.at >= (latest?.at ?? 0))
          latest = line;
      }
    }
    return latest;
  }

  #toClockTimes({ node, from, to }: Wait): Wait {
    return { node, from: from + this.#origin, to: to + this.#origin };
  }

  #toTraceTime(clockTime: Nanoseconds): Nanoseconds {
    return Math.max(0, clockTime - this.#origin);
  }
}

/** Whether `a` ran in a background loop on the thread of `b`. Each turn of that loop may be an execution. */
function isSameLoop(a: DraftLine, b: DraftLine): boolean {
  return a.isInTick === true && a.thread === b.thread && a.draft.siblings === b.draft.siblings;
}

/** A visit that comes from a stack trace may have an absolute path, as in Python. */
function isVisitOf(statement: Statement, { file, line }: Visit): boolean {
  return covers(statement, { file: file.endsWith(`/${statement.file}`) ? statement.file : file, line });
}

/** Whether this execution handles `visit.message`. Replies to the execution's own requests also count. */
function handles({ message, lines }: Draft, visit: Visit): boolean {
  const id = visit.message;
  return id !== undefined && (message === id || lines.some(({ messages }) => messages.includes(id)));
}
