/**
 * Chooses the listing's lines for a failure in which a reply had a wrong value.
 *
 * The *value path* consists of the executions between the last place where the value was correct and the
 * wrong reply (`value-path.ts`). We list its lines, except for boilerplate and lines that the recording rules
 * out (`suspects.ts`). A few *sources* follow: the lines that wrote the state which the path reads
 * (`sources.ts`). If one execution changed state while another was waiting, both are listed too
 * (`interference.ts`).
 *
 * The path matches state by name. The searches for the last write and for interference match it by object and
 * key.
 */

import type { StoryView } from "@gossip-glomers/diagnostics";
import type { ExecutedLine, Execution } from "@gossip-glomers/trace";
import { findActors } from "./blame.ts";
import type { FoldCache } from "./dependences.ts";
import { listFailedWriteEffects } from "./failed-write.ts";
import { type Failure, findWrongStep } from "./failure.ts";
import { findCulprit, listInterference } from "./interference.ts";
import { findSettlingFact, listState, removesValue, writesState } from "./lines.ts";
import { findSites, type LineInExecution, type Links } from "./links.ts";
import type { Selection } from "./selection.ts";
import { listSuspects, type Suspects } from "./suspects.ts";
import { followValue, type ValuePath } from "./value-path.ts";

/**
 * The short report's line limits: one for the value path, and one for all other lines. If the path is short,
 * the other lines may use its spare room.
 */
const MAX_PATH_LINES = 34;
const MAX_SOURCE_LINES = 10;

/** The full report shows the whole path, plus this many more lines from elsewhere. */
const MAX_FURTHER_LINES = 40;

interface Context {
  readonly failure: Failure;
  readonly executions: readonly Execution[];
  readonly folds: FoldCache;
  readonly links: Links;
}

type TracedValue = Suspects & { readonly path: ValuePath };

/** Adds lines to `selection`. Returns the line that misused state after an interference, if there is one. */
export function selectValueLines(
  selection: Selection,
  context: Context,
  view: StoryView,
): ExecutedLine | undefined {
  const { failure, executions, folds, links } = context;
  const path = followValue(failure, executions, folds.focus.run, links);
  const traced = { ...listSuspects(path, executions, folds, links), path };
  for (const site of listInterference(executions, folds)) selection.add(site);

  // Requests that collide at a service also overlap on harmless state, such as a cache. So if the story
  // proves which line went wrong, do not blame a second one.
  const hasFaultyStep = failure.faultyStep !== undefined;
  const culprit = hasFaultyStep ? undefined : findCulprit(executions, listWrongRepliers(context), folds);

  if (culprit !== undefined && view !== "full-report") addReplyLines(selection, traced, context);
  else if (failure.topic.contradicted !== undefined) addUpdateLines(selection, traced, context);
  else addPathLines(selection, traced, context);

  for (const site of listFailedWriteEffects(failure, folds, links)) selection.add(site);
  if (view === "full-report") {
    for (const execution of [...path.carriers, ...path.repliers]) selection.addWhole(execution);
    selection.fill(traced.sources, MAX_FURTHER_LINES);
  }
  return culprit;
}

/** Returns the executions that sent the wrong reply. */
function listWrongRepliers({ failure, executions, folds }: Context): Execution[] {
  const wrong = findWrongStep(failure);
  return wrong === undefined ? [] : findActors(wrong, executions, folds.focus.run);
}

/** An interference explains the failure, so this adds only the lines that built the wrong reply. */
function addReplyLines(selection: Selection, { path, onPath, sources }: TracedValue, context: Context): void {
  const replyId = findWrongStep(context.failure)?.message;
  const replying = onPath.filter(({ execution }) => path.repliers.includes(execution));
  const writesOrReplies = ({ line }: LineInExecution): boolean =>
    writesState(line) || line.messages.some((id) => id === replyId);
  selection.fill(replying, MAX_SOURCE_LINES);
  for (const site of replying.filter(writesOrReplies)) selection.add(site);
  // Another line that wrote the reply's state may be wrong as well, so list those writes too.
  const replyState = listState(listWrongRepliers(context), "reads");
  const writers = [...onPath, ...sources].filter(({ line }) =>
    line.writes?.some((name) => replyState.has(name)),
  );
  selection.fill(writers, MAX_SOURCE_LINES);
}

/** A later read contradicts the reply to an update, so this adds the path to that reply, and no sources. */
function addUpdateLines(
  selection: Selection,
  { path, pinned, onPath }: TracedValue,
  { failure, folds, links }: Context,
): void {
  const senders = links.listSenders(failure.topic.contradicted?.message ?? -1);
  for (const { execution, line } of senders) folds.include(execution, line);
  for (const site of [...pinned, ...senders]) selection.add(site);
  // The update and the read often run the same statements. Add the update's first, so that they appear there.
  const updating = onPath.filter(({ execution }) => path.carriers.includes(execution));
  const reading = onPath.filter(({ execution }) => !path.carriers.includes(execution));
  selection.fillFromEnds(updating, MAX_PATH_LINES);
  selection.fillFromEnds(reading, MAX_PATH_LINES);
  selection.completeHandlers();
}

/** Handles the general case: adds the value path, and then its sources. */
function addPathLines(
  selection: Selection,
  { pinned, onPath, sources }: TracedValue,
  { executions, folds, links }: Context,
): void {
  for (const site of [...pinned, ...findSites(executions, removesValue)]) selection.add(site);
  // If a line recorded the lost value as delivered, add the next send to that peer, which lacks the value.
  const nextSenders = links.listSenders(findSettlingFact(executions)?.nextMessage ?? -1);
  for (const { execution, line } of nextSenders) folds.include(execution, line);
  for (const site of nextSenders) selection.add(site);
  selection.fillFromEnds(onPath, MAX_PATH_LINES);
  selection.fill(sources, Math.max(MAX_SOURCE_LINES, MAX_PATH_LINES - selection.lines.size));
  selection.completeHandlers();
}
