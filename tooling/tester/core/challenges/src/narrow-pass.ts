/**
 * Detects a pass so close to the message limit that it may fail on Maelstrom.
 *
 * Maelstrom does not catch up after an operation starts late. On some machines, it therefore runs fewer
 * operations than the rate implies. A timer-driven node still sends the same number of messages, so its
 * messages per operation go up.
 */
import type { Part } from "./challenges.ts";
import type { Metrics } from "./metrics.ts";

/**
 * Maelstrom may run this many percent fewer operations than we do. Published runs of 3d and 3e have as few as
 * 1,717 operations. Ours have about 2,050.
 */
const FEWER_OPERATIONS_PERCENT = 17;

const NARROW_SHARE_OF_LIMIT = 4 / 5;

export interface NarrowPass {
  readonly messagesPerOp: number;
  readonly limit: number;
  readonly fewerOperationsPercent: number;
  /** The messages per operation if there were `fewerOperationsPercent` fewer operations. */
  readonly projectedMessagesPerOp: number;
}

/**
 * A pass is narrow if `msgs/op` is below the official limit by at most 20%. Returns null for any other run.
 */
export function findNarrowPass(part: Part, metrics: Metrics): NarrowPass | null {
  const requirement = part.limit?.find(({ measure }) => measure === "msgs/op");
  if (requirement === undefined || !("than" in requirement)) return null;
  const limit = requirement.than;
  const messagesPerOp = metrics.get("msgs/op") ?? 0;
  if (messagesPerOp < NARROW_SHARE_OF_LIMIT * limit || messagesPerOp >= limit) return null;
  return {
    messagesPerOp,
    limit,
    fewerOperationsPercent: FEWER_OPERATIONS_PERCENT,
    projectedMessagesPerOp: messagesPerOp / (1 - FEWER_OPERATIONS_PERCENT / 100),
  };
}
