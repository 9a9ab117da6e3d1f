/** Reduces the trace of a simulated run to the files that Maelstrom would have stored (MAELSTROM.md 17.2). */
import {
  createMemoryFiles,
  type Files,
  listFaults,
  type Nanoseconds,
  type Operation,
  operationDatum,
  printEdn,
  type Run,
  runOfEvents,
  type TraceEvent,
} from "@gossip-glomers/trace";
import { FressianWriter } from "@gossip-glomers/trace/testing";

export const RUN_FOLDER = "run";

/** Maelstrom's nemesis can take this long on either side of the instant at which a link changes. */
const NEMESIS_MARGIN_NS: Nanoseconds = 1e8;

/** Maelstrom injects only partitions, and stops reading a node after its first invalid line. */
export function isPossibleOnMaelstrom(run: Run): boolean {
  return (
    listFaults(run).every(({ kind }) => kind === "partition" || kind === "exit") &&
    run.nodeFaults.every(({ fault }) => fault.fault === "exited")
  );
}

/**
 * Gives a trace the timing of a real run: the nemesis takes time to act, and no two operations share an instant.
 * No event is removed, so the result is still the whole truth.
 */
export function applyRealTiming(events: readonly TraceEvent[]): Run {
  let operationCount = 0;
  const timed = widenNemesisOperations(moveInvocationsToRequests(events)).map((event): TraceEvent => {
    if (event.kind !== "op") return { ...event, at: event.at + operationCount };
    const index = operationCount++;
    const at = event.at + operationCount;
    return { ...event, at, op: { ...event.op, index, time: at } };
  });
  return runOfEvents(timed);
}

/**
 * Gives each invocation the time of its request. These pairs are used to estimate the offset between
 * Maelstrom's two clocks, and the proofs need exact times.
 */
function moveInvocationsToRequests(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const { operationEvents } = runOfEvents(events);
  const invocations = new Map<number, TraceEvent>();
  const moved: TraceEvent[] = [];
  for (const event of events) {
    const isInvocation = event.kind === "op" && event.op.type === "invoke";
    const request = isInvocation ? operationEvents.get(event.op.index)?.request : undefined;
    if (request !== undefined) {
      invocations.set(request, event);
      continue;
    }
    const invocation = event.kind === "send" ? invocations.get(event.id) : undefined;
    if (invocation !== undefined) moved.push({ ...invocation, at: event.at });
    moved.push(event);
  }
  return moved;
}

function widenNemesisOperations(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const operations = events.filter((event) => event.kind === "op" && event.op.process === "nemesis");
  const widened = events.map((event) => {
    const index = operations.indexOf(event);
    if (index < 0) return event;
    // Invocations move back and completions forward, but never past the adjacent operation of the nemesis.
    const direction = index % 2 === 0 ? -1 : 1;
    const gap = Math.abs(event.at - (operations[index + direction]?.at ?? 0));
    return { ...event, at: event.at + direction * Math.min(NEMESIS_MARGIN_NS, Math.floor(gap / 2)) };
  });
  return widened.sort((a, b) => a.at - b.at);
}

/**
 * The files omit drops, the writers of messages, the times of logs and exits, and all exits but one.
 *
 * @param isJournaled - which events to keep, for a store that has lost some files of its journal
 */
export function storeAsMaelstrom(run: Run, isJournaled: (event: TraceEvent) => boolean = () => true): Files {
  const files = new Map([[`${RUN_FOLDER}/net-journal/0.fressian`, encodeJournal(run, isJournaled)]]);
  function writeLines(name: string, lines: readonly string[]): void {
    files.set(`${RUN_FOLDER}/${name}`, new TextEncoder().encode(`${lines.join("\n")}\n`));
  }
  writeLines("history.edn", run.history.map(printOperation));
  writeLines("jepsen.log", printJepsenLog(run));
  for (const [node, logs] of run.logs) {
    const lines = logs.map(({ line }) => line);
    writeLines(`node-logs/${node}.log`, lines);
  }
  return createMemoryFiles(files);
}

function printOperation(op: Operation): string {
  return printEdn(operationDatum(op));
}

function encodeJournal({ events, messages }: Run, isJournaled: (event: TraceEvent) => boolean): Uint8Array {
  const writer = new FressianWriter();
  const traffic = events.filter((event) => event.kind === "send" || event.kind === "recv");
  for (const [sequence, event] of traffic.entries()) {
    const message = messages.get(event.id);
    if (message === undefined || !isJournaled(event)) continue;
    const { id, src, dest, body } = message;
    writer.struct("ev", 4, () => {
      writer.integer(sequence).integer(event.at).datum(event.kind);
      writer.struct("msg", 4, () => writer.integer(id).datum(src).datum(dest).datum(body));
    });
  }
  return writer.bytes;
}

function printJepsenLog({ nodeFaults: [exit] }: Run): readonly string[] {
  const lines = [
    "INFO\t[jepsen test runner] jepsen.core: Relative time begins now",
    "INFO\t[jepsen test runner] jepsen.core: Run complete, writing",
  ];
  if (exit?.fault.fault !== "exited")
    return [...lines, "INFO\t[jepsen test runner] jepsen.core: Analyzing..."];
  return [
    ...lines,
    "WARN\t[jepsen test runner] jepsen.core: Test crashed!",
    `Node ${exit.node} crashed with exit status ${exit.fault.code}. Before crashing, it wrote to STDOUT:\n`,
    ...exit.fault.stdout,
    "\nAnd to STDERR:\n",
    ...exit.fault.stderr,
  ];
}
