/** Finds the line at which a value's path ends, if the recording shows one. */
import type { ExecutedLine, Execution, Run } from "@gossip-glomers/history";
import type { Excerpts, FoldedExecution } from "./dependences.ts";
import { callsServer, erasesValue, isTurn, listState, writesState } from "./lines.ts";
import type { ValuePath } from "./value-path.ts";

/** Only the last few conditions of an execution can have ended it, and each costs a slice. */
const MAX_CANDIDATES = 8;

/** Returns the store that erased the value, or the condition that kept a node from storing or forwarding it. */
export function findPathEnd(
  path: ValuePath,
  executions: readonly Execution[],
  excerpts: Excerpts,
  run: Run,
): ExecutedLine | undefined {
  const { carriers, repliers, receiver } = path;
  const erasure = carriers.flatMap(({ lines }) => lines).findLast(erasesValue);
  if (erasure !== undefined) return erasure;
  if (receiver !== undefined) {
    const stored = listState(executions, "writes");
    const replied = [...listState(repliers, "reads")].filter((name) => stored.has(name));
    return findRejection(excerpts.fold(receiver), replied, run);
  }
  // Blame an idle timer only if it is the single way out for a value that never left its node.
  const [timer, ...otherTimers] = carriers.filter(({ message, at }) => message === null && at > 0);
  const hasLeft = carriers.some(({ lines }) => lines.some((line) => callsServer(line, run)));
  if (
    timer === undefined ||
    otherTimers.length > 0 ||
    hasLeft ||
    repliers.some(({ node }) => node === timer.node)
  )
    return undefined;
  const stored = listState(
    carriers.filter((carrier) => carrier !== timer),
    "writes",
  );
  const hasSeenValue = [...listState([timer], "reads")].some((name) => stored.has(name));
  return hasSeenValue ? findRejection(excerpts.fold(timer), [], run) : undefined;
}

/**
 * Returns the condition that skipped code, and after which the execution did nothing more.
 *
 * @param state - the state that the value should have reached. A recording misses a store through an alias, so any use
 *   of this state counts as one, unless it only served the condition.
 */
function findRejection(
  folded: FoldedExecution,
  state: readonly string[],
  run: Run,
): ExecutedLine | undefined {
  const { lines } = folded;
  const includesState = (names: readonly string[] = []): boolean =>
    names.some((name) => state.includes(name));
  if (lines.some((line) => callsServer(line, run) || includesState(line.writes))) return undefined;
  const candidates = lines.filter(isTurn).slice(-MAX_CANDIDATES);
  const rejections = candidates.filter((turn) => {
    const inputs = folded.slice([turn]);
    const usesState = lines.some((line) => !inputs.has(line) && includesState(line.reads));
    const later = lines.slice(lines.indexOf(turn)).filter((line) => !inputs.has(line));
    return !usesState && !later.some((line) => line.action === "compute" || writesState(line));
  });
  // Take the last condition, or the one that called it. An empty loop counts only if there is no condition.
  const last = rejections.findLast(({ action }) => action !== "loop");
  return rejections.find((turn) => last === undefined || folded.slice([turn]).has(last));
}
