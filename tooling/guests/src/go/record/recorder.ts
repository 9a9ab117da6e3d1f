/**
 * Records what a Go program does in one run, and picks the executions that a story is about.
 *
 * The run that is judged records nothing. After a failure, it is repeated with a recorder, in the same build.
 */
import type { Execution, Nanoseconds, TraceEvent, Visit } from "@gossip-glomers/history";
import type { GoProcess } from "../run/go-guest.ts";
import {
  covers,
  type Draft,
  type DraftLine,
  finishDraft,
  listConstantFacts,
  Tallies,
  toLineKey,
} from "./drafts.ts";
import { ProcessRecorder, type RunRecords } from "./process-recorder.ts";

/** The hooks round times to whole nanoseconds. */
const ROUNDING_NS: Nanoseconds = 10;

interface Wanted {
  readonly messages: ReadonlySet<number>;
  readonly visits: readonly Visit[];
}

export class Recorder {
  readonly #records: RunRecords = {
    drafts: [],
    messages: new Map(),
    calls: new Tallies(),
    assertions: new Tallies(),
    helpers: new Set(),
  };
  /** The latest process of each node. */
  readonly #processes = new Map<string, ProcessRecorder>();
  #readClock: () => Nanoseconds = () => 0;
  /** The clock's time at the trace's time 0, which lasts until the nodes are set up. */
  #origin: Nanoseconds = 0;

  addProcess(process: GoProcess): ProcessRecorder {
    const recorder = new ProcessRecorder(process, this.#records);
    this.#processes.set(process.system.node, recorder);
    this.#readClock = () => process.system.now();
    return recorder;
  }

  /** Must get each event of the run as it happens. */
  write(event: TraceEvent): void {
    this.#origin = this.#readClock() - event.at;
    if (event.kind === "fault" && event.fault.fault === "exited") {
      const draft = this.#processes.get(event.node)?.latestDraft;
      if (draft !== undefined) draft.crashedAt = event.at;
    }
    if (event.kind !== "send") return;
    this.#records.messages.set(event.id, event);
    this.#processes.get(event.src)?.noteSend(event);
  }

  /**
   * Returns the executions that handled, sent or awaited one of the messages, those that made one of the
   * visits, those that crashed, and for each line that always fails, the first that ran it.
   *
   * @param until - the time at which the run was ended
   */
  select({ messages, visits }: Wanted, until: Nanoseconds): Execution[] {
    for (const visit of visits) this.#findLine(visit)?.visits.push(visit);
    const failingLines = new Set<string>();
    const selected: Execution[] = [];
    for (const draft of this.#records.drafts) {
      let isWanted = draft.crashedAt !== null || (draft.message !== null && messages.has(draft.message));
      for (const line of draft.lines) {
        isWanted ||= line.visits.length > 0 || line.messages.some((id) => messages.has(id));
        // While a node starts, it is usual that a file or a key is missing.
        if (draft.isSetup || listConstantFacts(line, this.#records, until).length === 0) continue;
        const key = toLineKey(line);
        isWanted ||= !failingLines.has(key);
        failingLines.add(key);
      }
      if (!isWanted || draft.lines.length === 0) continue;
      selected.push({ ...finishDraft(draft, this.#records, until), at: this.#toTraceTime(draft.at) });
    }
    return selected;
  }

  #findLine(visit: Visit): DraftLine | undefined {
    const { drafts } = this.#records;
    // A goroutine's number is exact. Otherwise the message tells handlers apart, if a draft is known to be its.
    const handlers = visit.goroutine === undefined ? drafts.filter((draft) => handles(draft, visit)) : [];
    return this.#findLatestLine(visit, handlers) ?? this.#findLatestLine(visit, drafts);
  }

  #findLatestLine(visit: Visit, drafts: readonly Draft[]): DraftLine | undefined {
    let latest: DraftLine | undefined;
    for (const draft of drafts) {
      if (draft.node !== visit.node) continue;
      for (const line of draft.lines) {
        const isSameGoroutine = visit.goroutine === undefined || visit.goroutine === line.goroutine;
        const hasBegun = this.#toTraceTime(line.at) <= visit.by + ROUNDING_NS;
        if (isSameGoroutine && hasBegun && covers(line, visit) && line.at >= (latest?.at ?? 0)) latest = line;
      }
    }
    return latest;
  }

  #toTraceTime(clockTime: Nanoseconds): Nanoseconds {
    return Math.max(0, clockTime - this.#origin);
  }
}

/** The callback of a reply belongs to the draft that sent the request. */
function handles({ message, lines }: Draft, visit: Visit): boolean {
  const id = visit.message;
  return id !== undefined && (message === id || lines.some(({ messages }) => messages.includes(id)));
}
