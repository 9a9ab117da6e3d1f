/**
 * Decides whether a replayed node made its mistake again.
 *
 * Comparing outputs is not enough. Identical output can be correct: if a node forgot to forward a value, the
 * fixed node writes the same lines up to that point. Different output can still be wrong: a clock-based id
 * changes in the replay, but may still be a duplicate. We therefore splice the new outputs into the recorded
 * run, and check the spliced run. The possible cases are:
 *
 *     the recorded run          the spliced run           the node's outputs   result
 *     has no usable finding     is not built              repeat the mistake   the recorded mistake
 *     has no usable finding     is not built              differ               none
 *     has a finding of kind K   has no K in the replay    do not matter        none
 *     has a finding of kind K   has a K in the replay     repeat the mistake   the recorded mistake
 *     has a finding of kind K   has a K in the replay     differ               the new mistake
 *
 * A broken invariant is not a usable finding: its event stays in the spliced trace whatever the node does.
 */

import type { Finding } from "@gossip-glomers/diagnostics";
import { judgeRun, parseRunOptions } from "@gossip-glomers/engine";
import type { CheckedRun } from "@gossip-glomers/engine/stored";
import { findFindingFor } from "@gossip-glomers/runner/store/blame";
import { type Run, runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import type { MockPeers } from "./mock-peers.ts";
import { recomputeOperations } from "./recompute-operations.ts";
import { findReplayTarget, type ReplayTarget } from "./replay-target.ts";
import { spliceReplay } from "./splice.ts";
import { listNodes, requireWorkload } from "./stored-run.ts";
import type { TranscriptLine } from "./transcript.ts";

/** A mistake in the replay, of the same kind as the recorded mistake. */
export interface Reproduction {
  readonly target: ReplayTarget;
  /** The new finding's headline, or null if the node repeated the same wrong line. */
  readonly headline: string | null;
}

/**
 * @param target - the mistake in the recorded run
 * @param replayed - the lines that `peers` replayed, which may go on after the end of the target's transcript
 * @returns null if the node made no mistake of that kind
 */
export async function recheckReplay(
  target: ReplayTarget,
  checked: CheckedRun,
  replayed: readonly TranscriptLine[],
  peers: MockPeers,
): Promise<Reproduction | null> {
  const { node } = target;
  const nodes = listNodes(checked);
  const exactRepeat = repeatsMistake(target, peers) ? { target, headline: null } : null;

  if (isBlamedByInvariant(node, checked)) return exactRepeat;

  // Rechecking needs a finding that blames this node and follows from the trace alone. (Some findings come
  // only from Maelstrom's log.) Without such a finding, just compare the outputs.
  const kind = findFindingFor(node, checked.findings, nodes)?.kind;
  if (kind === undefined || listFindingsOfKind(kind, checked.run, checked).length === 0) return exactRepeat;

  const spliced = await buildSplicedTrace(node, checked, replayed, peers);
  const finding = findFindingFor(node, listFindingsOfKind(kind, runOfEvents(spliced), checked), nodes);
  if (finding === null) return null;

  // Ignore the new mistake if it is outside the replayed part of the run. Each transcript begins at an
  // `init`. If the two transcripts start at different times, a restart separates the mistake from the replay.
  const newTarget = findReplayTarget(node, spliced, [finding]);
  if (newTarget.transcript[0]?.at !== replayed[0]?.at) return null;
  return exactRepeat ?? { target: newTarget, headline: finding.story.headline };
}

/** Whether the node's mistake is a broken invariant. We cannot recheck invariants without the user's code. */
export function isBlamedByInvariant(node: string, checked: CheckedRun): boolean {
  const { findings } = checked;
  const finding = findFindingFor(node, findings, listNodes(checked)) ?? findings[0];
  return finding?.kind === "broken-invariant";
}

function listFindingsOfKind(kind: Finding["kind"], run: Run, checked: CheckedRun): readonly Finding[] {
  return judgeRun(run, requireWorkload(checked), checked.config).findings.filter(
    (finding) => finding.kind === kind,
  );
}

/** Returns the recorded trace with the node's new outputs, and with the operations that result from them. */
function buildSplicedTrace(
  node: string,
  checked: CheckedRun,
  replayed: readonly TranscriptLine[],
  peers: MockPeers,
): Promise<readonly TraceEvent[]> {
  // Default options are enough, because we use the workload's client only to interpret replies.
  const workload = requireWorkload(checked).createClients(parseRunOptions([]));
  const { run } = checked;
  const requests = replayed.filter((line) => line.kind === "input").map(({ message }) => message);
  const spliced = spliceReplay(run.events, node, peers.pairs);
  return recomputeOperations(spliced, run.events, { node, requests, workload });
}

/**
 * Whether the replay produced the same wrong output. An omission has no wrong output. It counts as repeated
 * if all outputs are unchanged up to the end of the target's transcript.
 */
export function repeatsMistake(
  { wrongOutput, transcript }: ReplayTarget,
  { differences, additions }: MockPeers,
): boolean {
  const changedOutputs = differences.map(({ expected }) => expected);
  if (wrongOutput !== null) {
    return !changedOutputs.some(({ at, id }) => at === wrongOutput.at && id === wrongOutput.id);
  }
  const endAt = transcript.at(-1)?.at ?? 0;
  return ![...changedOutputs, ...additions].some(({ at }) => at <= endAt);
}
