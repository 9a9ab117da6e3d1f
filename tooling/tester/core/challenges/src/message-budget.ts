/** Ends an official test once it has far exceeded its message limit. A near miss runs to the end. */

import { MessageCounter } from "@gossip-glomers/engine/data";
import type { TraceEvent } from "@gossip-glomers/trace";
import type { Part } from "./challenges.ts";
import { getOfficialOptions } from "./official-options.ts";

/**
 * The budget, as a multiple of the official message limit. It is higher in real time, where a busy machine
 * can triple the traffic.
 */
const ALLOWANCES = { virtual: 2, real: 4 };

/**
 * A run's operation count is random. We assume that it is at most this multiple of the mean. For 2,000
 * operations, the margin is nine standard deviations.
 */
const MAX_OPERATIONS_FACTOR = 1.2;

export interface MessageBudget {
  readonly maxMessages: number;
  /**
   * A lower bound on the final `msgs/op` of a run that exceeds the budget. It holds even if the nodes send
   * nothing more.
   */
  readonly minMessagesPerOp: number;
}

export function planMessageBudget(part: Part, isRealTime: boolean): MessageBudget | undefined {
  const limit = part.limit?.find(({ measure }) => measure === "msgs/op");
  if (limit === undefined || !("than" in limit)) return undefined;
  const { rate, timeLimitSeconds } = getOfficialOptions(part);
  const messagesPerOp = limit.than * (isRealTime ? ALLOWANCES.real : ALLOWANCES.virtual);
  return {
    maxMessages: messagesPerOp * rate * timeLimitSeconds,
    minMessagesPerOp: Math.floor(messagesPerOp / MAX_OPERATIONS_FACTOR),
  };
}

export function exceedsBudget(events: readonly TraceEvent[], { maxMessages }: MessageBudget): boolean {
  const counter = new MessageCounter();
  for (const event of events) counter.write(event);
  return counter.messages > maxMessages;
}
