import { findLastExchange, Keyword, type Operation, type Run } from "@gossip-glomers/trace";
import { hasMalformedReply } from "./mistakes.ts";

/** Whether the operation ended because its client stopped waiting for a reply. */
export function isTimeout(run: Run, op: Operation): boolean {
  // Some workloads record a timeout as an error, and others as an exception.
  if (op.error instanceof Keyword && op.error.name === "net-timeout") return true;
  if (op.exception === undefined || hasMalformedReply(op)) return false;
  const { request, reply } = findLastExchange(run, op);
  // A history of the real Maelstrom may not link an operation to its request (MAELSTROM.md 7.1).
  return request === undefined ? op.exception.message.startsWith("Client read timeout") : reply === undefined;
}
