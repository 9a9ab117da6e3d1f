/**
 * Lists the lines that may have caused a wrong value, except those that the recording rules out. The input is
 * the value's path: the executions that carried the value, and those that built the wrong reply.
 */
import type { ExecutedLine, Execution } from "@gossip-glomers/trace";
import { isBoilerplate } from "./boilerplate.ts";
import type { FoldCache, FoldedExecution } from "./dependences.ts";
import type { Excerpt, LoopRelevance } from "./fold-loops.ts";
import {
  callsServer,
  exchangesData,
  isProven,
  isSetup,
  isSuspect,
  keepsValue,
  listState,
  losesData,
  skipsCode,
  toFoldKey,
  writesState,
} from "./lines.ts";
import type { LineInExecution, Links } from "./links.ts";
import { listSources, listStartOfStoppedTimer } from "./sources.ts";
import type { ValuePath } from "./value-path.ts";

export interface Suspects {
  /** Lines blamed by the recording or the diagram. A listing must include them. */
  readonly pinned: readonly LineInExecution[];
  /** The lines of the path's executions, without boilerplate. */
  readonly onPath: readonly LineInExecution[];
  /** Lines in other executions that wrote the state read by `onPath`. */
  readonly sources: readonly LineInExecution[];
}

/** Only the last few conditions are checked for an early exit, because each check computes a slice. */
const MAX_CONDITIONS = 8;

export function listSuspects(
  path: ValuePath,
  executions: readonly Execution[],
  folds: FoldCache,
  links: Links,
): Suspects {
  const { focus } = folds;
  const { receiver } = path;
  const writtenState = listState(executions, "writes");
  const replyState = [...listState(path.repliers, "reads")].filter((name) => writtenState.has(name));
  // If the replying node dropped the value on arrival, the code that built the reply is not at fault.
  const wasDroppedOnArrival =
    receiver !== undefined &&
    (receiver.lines.some(losesData) || hasRejected(folds.fold(receiver), replyState, focus));
  // Keep the senders, which may have sent a wrong timestamp or field name, but drop their later timer ticks.
  const isLaterTick = ({ node, message, at }: Execution): boolean =>
    receiver !== undefined && message === null && node !== receiver.node && at > receiver.at;
  const carriers = path.carriers
    .filter((carrier) => !isLaterTick(carrier))
    .map((carrier) => folds.fold(carrier));
  const carrierSites = carriers.flatMap((carrier) => {
    // If the node stored the value but later failed to return it, suspect the storing lines and their inputs.
    const stores = path.hasArrived && !carrier.lines.some(isProven) ? carrier.lines.filter(keepsValue) : [];
    return toSites(carrier, stores.length > 0 ? [...carrier.slice(stores)] : carrier.lines);
  });
  const repliers = wasDroppedOnArrival ? [] : path.repliers.map((replier) => folds.fold(replier));
  const replierSites = repliers.flatMap((replier) => toSites(replier, replier.lines));
  const onPath = [...replierSites, ...carrierSites];
  const isRelevant = (site: LineInExecution): boolean => !isBoilerplate(site, focus.run);
  const pinned = onPath.filter(
    (site) => isProven(site.line) || isMarked(site.line, focus) || (isSuspect(site.line) && isRelevant(site)),
  );

  // Trace the inputs of the lines that decided where the value went.
  const effects = carrierSites.filter(
    ({ line }) => skipsCode(line) || callsServer(line, focus.run) || (writesState(line) && !path.hasArrived),
  );
  const readers = [...addInputs(pinned, folds), ...addInputs(effects, folds), ...replierSites];
  const sources = listSources(
    readers.filter(isRelevant),
    createStoreFilter(path, onPath, folds),
    folds,
    links,
  );
  const starts = carriers.flatMap((carrier) => listStartOfStoppedTimer(carrier, folds, links));
  return { pinned, onPath: onPath.filter(isRelevant), sources: [...starts, ...sources].filter(isRelevant) };
}

/** Whether a line sent the story's highlighted message. Mere acknowledgements do not count. */
function isMarked(line: ExecutedLine, { run, marked }: LoopRelevance): boolean {
  return line.messages.some((id) => id === marked) && exchangesData(line, run);
}

/**
 * Whether a condition kept a handler from storing or forwarding the value.
 *
 * @param state - the variables that should have received the value. Writes through an alias are not recorded,
 * so any use of these variables counts as a write, unless it only computes the condition.
 */
function hasRejected(receiver: FoldedExecution, state: readonly string[], { run }: LoopRelevance): boolean {
  const { lines } = receiver;
  const includesState = (names: readonly string[] = []): boolean =>
    names.some((name) => state.includes(name));
  if (lines.some((line) => callsServer(line, run) || includesState(line.writes))) return false;
  return lines
    .filter(skipsCode)
    .slice(-MAX_CONDITIONS)
    .some((condition) => {
      const inputs = receiver.slice([condition]);
      const usesState = lines.some((line) => !inputs.has(line) && includesState(line.reads));
      const later = lines.slice(lines.indexOf(condition)).filter((line) => !inputs.has(line));
      return !usesState && !later.some((line) => line.action === "compute" || writesState(line));
    });
}

/** Returns the given lines and their dependencies within the same executions. */
function addInputs(sites: readonly LineInExecution[], folds: FoldCache): LineInExecution[] {
  return [...Map.groupBy(sites, ({ execution }) => execution)].flatMap(([execution, own]) => {
    const folded = folds.fold(execution);
    const lines = own.map(({ line }) => line);
    return toSites(folded, [...folded.slice(lines)]);
  });
}

/**
 * Returns a predicate that selects stores to skip. A store is skipped if it is already on the path, or if it
 * initialised a peer list and routing worked.
 */
function createStoreFilter(
  path: ValuePath,
  onPath: readonly LineInExecution[],
  { focus }: FoldCache,
): (store: LineInExecution) => boolean {
  const { run, replier } = focus;
  const lines = onPath.map(({ line }) => line);
  const keys = new Set(lines.map(toFoldKey));
  const calls = path.carriers.flatMap((carrier) => carrier.lines.filter((line) => callsServer(line, run)));
  const sent = calls.flatMap(({ messages }) => messages);
  const isRouted = path.hasArrived || sent.some((id) => run.messages.get(id)?.dest === replier);
  const iteratedState = lines.filter(({ action }) => action === "pass").flatMap(({ reads = [] }) => reads);
  return ({ execution, line }) =>
    keys.has(toFoldKey(line)) ||
    (isRouted && isSetup(execution, run) && iteratedState.some((name) => line.writes?.includes(name)));
}

function toSites({ execution }: Excerpt, lines: readonly ExecutedLine[]): LineInExecution[] {
  return lines.map((line) => ({ execution, line }));
}
