/**
 * Builds the diagram rows for the longest operation order that the model accepts. The rows are plain JSON
 * with preformatted values, so displaying a stored run does not require the model.
 */

import type { DeadEnd, DescribedCall, DescribedOutcome } from "@gossip-glomers/checkers";
import type { Nanoseconds, Run } from "@gossip-glomers/trace";
import type { FaultRow, Linearization, OperationRow } from "../finding/model-evidence.ts";
import { listFaultSteps } from "../steps/fault-steps.ts";
import { abbreviateMiddle } from "../wording/abbreviate-middle.ts";
import { phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";

/** These limits keep the report page and `--json` small, even for a thousand rows with large states. */
const MAX_ROW_VALUE_CHARS = 160;
const MAX_STATE_CHARS = 2000;
const MAX_STATES = 6;

/**
 * History events have integer positions, and these offsets place a row between two events. A node's exit is
 * not a history event. Its row goes after all operations in the same gap.
 *
 *     index   event                  row                                       position
 *     0       write 1 is invoked
 *     1       write 2 is invoked     write 2, linearized first                 1.5
 *                                    write 1, linearized second                1.5
 *     2, 3    both complete
 *     4       a read is invoked      the read, blocked                         4.5
 *                                    a node exits                              4.75
 *     5       the read returns 7
 *
 * Rows may share a position, as the writes do. The sort is stable, so they then keep the order in which they
 * were added: linearized operations in their order, the blocked one, unplaced ones, and faults.
 */
const BETWEEN_EVENTS = 0.5;
const EXIT_OFFSET = 0.75;

/** Where the search for a linearization of one key ended. */
interface SearchEnd {
  readonly key: string | null;
  readonly deadEnd: DeadEnd;
  /** False if the search ran out of its budget before it had tried every order. */
  readonly isExhausted: boolean;
  /** A small set of operations that contradict each other. Filled only if `isExhausted` is true. */
  readonly witness: readonly Pick<DescribedCall, "invocation">[];
}

export function buildLinearization(
  run: Run,
  { key, deadEnd, isExhausted, witness }: SearchEnd,
): Linearization {
  const { blocked, linearization, omittedCount, unplaced, states } = deadEnd;
  const witnessIndices = new Set(witness.map(({ invocation }) => invocation.index));
  function toRow(call: DescribedCall, kind: OperationRow["kind"], position: number): OperationRow {
    const { invocation, completion, text, outcome } = call;
    return {
      kind,
      position,
      at: invocation.time,
      invocation: invocation.index,
      completion: outcome.type === "info" ? null : (completion?.index ?? null),
      process: Number(invocation.process),
      node: run.operationEvents.get(invocation.index)?.node ?? null,
      call: abbreviateMiddle(text, MAX_ROW_VALUE_CHARS),
      result: printResult(outcome, MAX_ROW_VALUE_CHARS),
      state: null,
      hasChangedState: false,
      isWitness: witnessIndices.has(invocation.index),
    };
  }

  // Place each operation as early as possible. It cannot precede its invocation or the previous operation.
  const rows: OperationRow[] = [];
  let point = 0;
  for (const call of linearization) {
    point = Math.max(point, call.invocation.index + BETWEEN_EVENTS);
    const state = abbreviateMiddle(call.stateAfter, MAX_ROW_VALUE_CHARS);
    rows.push({ ...toRow(call, "linearized", point), state, hasChangedState: call.hasChangedState });
  }
  // The picture spans from its first linearized row to the completion of the blocked operation.
  const start = omittedCount === 0 ? 0 : (rows[0]?.position ?? 0);
  // The fallback only satisfies the type checker: an operation without a completion never blocks.
  const deadline = blocked.completion?.index ?? point;
  rows.push(toRow(blocked, "blocked", deadline - BETWEEN_EVENTS));
  for (const call of unplaced) {
    // Draw an operation with an unknown outcome at its invocation. Draw any other operation after the blocked
    // operation, because it completed later.
    const precedingEvent = call.outcome.type === "info" ? call.invocation.index : deadline;
    const position = precedingEvent + BETWEEN_EVENTS;
    if (position >= start) rows.push(toRow(call, "unplaced", position));
  }
  const faults = listFaultRows(run).filter(({ position }) => position >= start && position < deadline);
  return {
    key,
    isLongest: isExhausted,
    omittedCount,
    startState: abbreviateMiddle(deadEnd.startState, MAX_ROW_VALUE_CHARS),
    rows: [...rows, ...faults].sort((a, b) => a.position - b.position),
    blockedResult: printResult(blocked.outcome, MAX_STATE_CHARS),
    states: states.slice(0, MAX_STATES).map(({ state, allowed }) => ({
      state: abbreviateMiddle(state, MAX_STATE_CHARS),
      allowed: allowed.map((outcome) => printResult(outcome, MAX_STATE_CHARS)),
    })),
    hasMoreStates: deadEnd.hasMoreStates || states.length > MAX_STATES,
  };
}

function printResult(outcome: DescribedOutcome, maxChars: number): string {
  return abbreviateMiddle(render(phrase("model-result", { outcome })), maxChars);
}

function listFaultRows(run: Run): readonly FaultRow[] {
  return listFaultSteps(run, 0, Number.POSITIVE_INFINITY).map(
    ({ role, phrase: sentence, at, operation }) => ({
      kind: "fault",
      position: operation ?? locateExit(run, at),
      at,
      role,
      sentence: render(sentence),
    }),
  );
}

/** A node that exits by itself has no operation in the history, so its row is placed by time. */
function locateExit({ history }: Run, at: Nanoseconds): number {
  const precedingEvent = history.findLast(({ time }) => time <= at);
  return (precedingEvent?.index ?? 0) + EXIT_OFFSET;
}
