/**
 * Records what a Go program does in one run, and picks the executions that a story is about.
 *
 * The run that is judged records nothing. After a failure, it is repeated with a recorder, in the same build.
 */
import type { Execution, Nanoseconds, TraceEvent } from "@gossip-glomers/history";
import type { GoProcess } from "../run/go-guest.ts";
import { finishDraft, listConstantFacts, Tallies, toLineKey } from "./drafts.ts";
import { ProcessRecorder, type RunRecords } from "./process-recorder.ts";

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

  addProcess(process: GoProcess): ProcessRecorder {
    const recorder = new ProcessRecorder(process, this.#records);
    this.#processes.set(process.system.node, recorder);
    return recorder;
  }

  /** Must get each event of the run as it happens. */
  write(event: TraceEvent): void {
    if (event.kind === "fault" && event.fault.fault === "exited") {
      const draft = this.#processes.get(event.node)?.latestDraft;
      if (draft !== undefined) draft.crashedAt = event.at;
    }
    if (event.kind !== "send") return;
    this.#records.messages.set(event.id, event);
    this.#processes.get(event.src)?.noteSend(event);
  }

  /**
   * Returns the executions that handled, sent or awaited one of the messages, those that crashed, and for each
   * line that always fails, the first that ran it.
   *
   * @param until - the time at which the run was ended
   */
  select(messages: ReadonlySet<number>, until: Nanoseconds): Execution[] {
    const failingLines = new Set<string>();
    const selected: Execution[] = [];
    for (const draft of this.#records.drafts) {
      let isWanted = draft.crashedAt !== null || (draft.message !== null && messages.has(draft.message));
      for (const line of draft.lines) {
        isWanted ||= line.messages.some((id) => messages.has(id));
        // While a node starts, it is usual that a file or a key is missing.
        if (draft.isSetup || listConstantFacts(line, this.#records, until).length === 0) continue;
        const key = toLineKey(line);
        isWanted ||= !failingLines.has(key);
        failingLines.add(key);
      }
      if (isWanted && draft.lines.length > 0) selected.push(finishDraft(draft, this.#records, until));
    }
    return selected;
  }
}
