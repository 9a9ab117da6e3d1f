/** Ends an official test once it has far exceeded its message limit. A near miss runs to the end. */
import { involvesClient, type TraceEvent, type TraceSink } from "@gossip-glomers/trace";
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

/**
 * Counts server messages and client operations until the final operations begin. The official figures may
 * exclude later messages.
 */
export class MessageCounter implements TraceSink {
  messages = 0;
  operations = 0;
  #hasEnded = false;

  write(event: TraceEvent): void {
    if (this.#hasEnded) return;
    if (event.kind === "send" && !involvesClient(event)) this.messages += 1;
    if (event.kind !== "op" || event.op.type !== "invoke" || event.op.process === "nemesis") return;
    this.operations += 1;
    this.#hasEnded = event.op.final === true;
  }
}

export function exceedsBudget(events: readonly TraceEvent[], { maxMessages }: MessageBudget): boolean {
  const counter = new MessageCounter();
  for (const event of events) counter.write(event);
  return counter.messages > maxMessages;
}
