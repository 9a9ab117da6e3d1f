/**
 * The code that handles a value often reads other state, such as a peer list or a watermark. This module
 * finds the code that set that state. It computes a backward dynamic slice (Korel and Laski, "Dynamic Program
 * Slicing", 1988), visiting each statement once.
 */
import { type ExecutedLine, isClient } from "@gossip-glomers/trace";
import type { FoldCache, FoldedExecution } from "./dependences.ts";
import { mayCarry } from "./extend-path.ts";
import type { LoopRelevance } from "./fold-loops.ts";
import { getStart, isSetup, keepsValue, toFoldKey } from "./lines.ts";
import type { LineInExecution, Links } from "./links.ts";

/**
 * Returns each write that `readers` depend on, followed by the lines that computed its value. Then follows
 * those lines back to earlier writes and message senders.
 *
 * @param isExplained - whether a line needs no further explanation
 */
export function listSources(
  readers: readonly LineInExecution[],
  isExplained: (store: LineInExecution) => boolean,
  folds: FoldCache,
  links: Links,
): LineInExecution[] {
  const visited = new Set<string>();
  const sources: LineInExecution[] = [];
  const queue = new Set<LineInExecution>();
  // All readers of a variable in one execution lead to the same statements, so look each variable up once.
  const lookedUp = new Set<string>();
  function enqueueStores({ execution, line }: LineInExecution): void {
    const toKey = (name: string): string => `${getStart(execution)} ${name}`;
    const reads = (line.reads ?? []).filter((name) => !lookedUp.has(toKey(name)));
    for (const name of reads) lookedUp.add(toKey(name));
    for (const store of links.listStores({ execution, line: { ...line, reads } })) queue.add(store);
  }
  readers.forEach(enqueueStores);
  for (const { execution, line: store } of queue) {
    if (visited.has(toFoldKey(store)) || isExplained({ execution, line: store })) continue;
    if (addsAnotherValue({ execution, line: store }, folds.focus)) continue;
    const folded = folds.fold(execution, store);
    const visits = folded.lines.filter((line) => toFoldKey(line) === toFoldKey(store));
    // If the missing value was still present after this write, the write is not at fault. Do not trace its
    // inputs.
    const isHarmless = keepsValue(store) && execution.isWitness;
    for (const line of isHarmless ? visits : folded.slice(visits)) {
      if (visited.has(toFoldKey(line)) || isExplained({ execution, line })) continue;
      visited.add(toFoldKey(line));
      sources.push({ execution, line });
      enqueueStores({ execution, line });
    }
    for (const sender of links.listSenders(execution.message ?? -1)) queue.add(sender);
  }
  return sources;
}

/** Whether a client's request added another value to a collection, and left the missing one in it. */
function addsAnotherValue({ execution, line }: LineInExecution, focus: LoopRelevance): boolean {
  const request = focus.run.messages.get(execution.message ?? -1);
  return keepsValue(line) && isClient(request?.src ?? "") && !mayCarry(execution, focus);
}

/** Returns the setup lines that started a timer, if the recording shows that timer running only once. */
export function listStartOfStoppedTimer(
  timer: FoldedExecution,
  folds: FoldCache,
  links: Links,
): LineInExecution[] {
  const { outline, focus } = folds;
  const [entry] = timer.lines;
  if (entry === undefined || timer.execution.message !== null) return [];
  const others = links.listOnNode(timer.execution.node).filter((other) => other !== timer.execution);
  const setup = others.filter((other) => isSetup(other, focus.run));
  const runsEntry = (line: ExecutedLine): boolean => toFoldKey(line) === toFoldKey(entry);
  const otherTicks = others.filter((other) => other.message === null && !setup.includes(other));
  if (otherTicks.some(({ lines }) => lines.some(runsEntry))) return [];
  const { blocks } = outline.locate(entry);
  const callbackName = timer.tree.getCall(entry)?.name ?? "";
  return setup.flatMap((execution) => {
    const { lines } = folds.fold(execution);
    // If the timer is a background loop, include the setup lines that its thread ran before reaching the
    // loop.
    const thread = lines.find(runsEntry)?.thread;
    const startsTimer = (line: ExecutedLine): boolean => {
      const namesCallback = outline.mentions(line, entry) || outline.locate(line).names.has(callbackName);
      const enclosesCallback = line.file === entry.file && blocks.includes(line.line);
      const ranInLoopThread = thread !== undefined && line.thread === thread;
      return namesCallback || enclosesCallback || ranInLoopThread;
    };
    return lines.filter(startsTimer).map((line) => ({ execution, line }));
  });
}
