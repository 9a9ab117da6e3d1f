/**
 * Decides which lines of a listing get a mark. Users assume that a marked line is the bug, so we mark only
 * lines that went wrong.
 */

import { listThrowingLines } from "@gossip-glomers/diagnostics";
import { type ExecutedLine, type Run, type RunCode, typeOf } from "@gossip-glomers/trace";
import { formatSource } from "../format.ts";
import { findActors } from "./blame.ts";
import { quoteSource } from "./describe-code.ts";
import { type Failure, findWrongStep, isSameVisit } from "./failure.ts";
import { endsWithoutReply, erasesValue, findSettlingFact, isNamed, isStalled, printsText } from "./lines.ts";
import { isThrowStatement } from "./marks.ts";

/**
 * If a handler logged an exception, and then replied with an error or not at all, returns the line that threw
 * it.
 */
export function findThrowing(failure: Failure, { executions }: RunCode, run: Run): ExecutedLine[] {
  const wrong = findWrongStep(failure);
  if (wrong?.node === undefined) return [];
  const logged = listThrowingLines(run, wrong.node).map((frame) => `/${formatSource(frame)}`);
  // Compare only the ends of the paths, because a stack trace may contain absolute paths.
  const isLogged = (line: ExecutedLine): boolean =>
    logged.some((place) => place.endsWith(`/${formatSource(line)}`));
  const reply = run.messages.get(wrong.message ?? -1);
  if (reply === undefined || typeOf(reply) !== "error") {
    const lastLines = executions.flatMap(({ node, lines }) => (node === wrong.node ? lines.slice(-1) : []));
    return lastLines.filter((line) => endsWithoutReply(line) && isLogged(line));
  }
  // A logged line threw if the next line is a `check`, which handles an error.
  return findActors(wrong, executions, run).flatMap(({ lines }) =>
    lines.filter((line, index) => lines[index + 1]?.action === "check" && isLogged(line)),
  );
}

export function deservesMark(line: ExecutedLine, failure: Failure, code: RunCode): boolean {
  const { steps, faultyStep, isAtNamedLines = false } = failure;
  if (printsText(line) || erasesValue(line) || isStalled(line)) return true;
  if (isAtNamedLines && isNamed(line)) return true;
  if (line.visits.some((visit) => isSameVisit(visit, faultyStep?.visit))) return true;
  // Do not mark the lost send if another line wrongly recorded its value as delivered.
  if (findSettlingFact(code.executions) !== undefined) return false;
  // For an exception without a stack frame, mark the line of the failed call or the error reply.
  const hasThrown = isAtNamedLines || isThrowStatement(quoteSource(code, line));
  const cause = hasThrown ? steps.find(({ isRootCause }) => isRootCause) : faultyStep;
  return line.messages.some((id) => id === cause?.message);
}
