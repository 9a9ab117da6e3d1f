/** Recognises lines that do not help explain a value, so that the short report can omit them. */
import type { ExecutedLine, Run } from "@gossip-glomers/trace";
import { NO_DATA } from "./describe-code.ts";
import { exchangesData, hasFact, isInInterference, skipsCode, writesState } from "./lines.ts";
import type { LineInExecution } from "./links.ts";

const ZERO_VALUES = ["0", "None", "null", "nil", "[]", "{}"];
/** Matches a printed Python object, such as `Counter(node=…)`. */
const INSTANCE = /^[A-Z]\w*\(\w+=/;
const MAX_VALUE_LENGTH = 50;
/** Shorter waits are ordinary round trips, and are not shown. */
const MIN_WAIT_NS = 250_000_000;

export function isBoilerplate({ execution, line }: LineInExecution, run: Run): boolean {
  const { action, isFalse, values, messages } = line;
  if (hasFact(line) || exchangesData(line, run) || line.isWaiting) return false;
  const isStartup = execution.message === null && execution.at === 0;
  // Omit start-up lines that only wire objects together. Keep calls, because one may have created the wrong
  // client, such as `seqKv` in place of `linKv`.
  const isObject = (text: string): boolean => text === NO_DATA || INSTANCE.test(text);
  const hasNoData = (values.length > 0 || action === "copy") && values.every(({ text }) => isObject(text));
  if (isStartup && hasNoData && action !== "call") return true;
  if (writesState(line)) return isStartup && assignsZeroValue(line);
  // The line only exchanged an acknowledgement, so keep it only if it shows a value.
  if (messages.length > 0) return values.length === 0;
  return action === "lock" || (action === "check" && isFalse === true);
}

function assignsZeroValue({ action, values }: ExecutedLine): boolean {
  return action === "copy" && values.some(({ text }) => ZERO_VALUES.includes(text));
}

/** Drops large values and short waits that do not help explain a wrong value. */
export function abridgeLine(line: ExecutedLine): ExecutedLine {
  if (isInInterference(line)) return line;
  const { waited, ...fields } = line;
  const hasReply = line.arrivals !== undefined;
  // Keep a large value only on a line that produced or rejected it. If the line also received a reply, leave
  // room for the reply instead.
  const isSource = line.action === "compute" || line.action === "call" || line.action === "copy";
  const keepsLarge = !hasReply && (isSource || skipsCode(line));
  const values = line.values.filter(
    ({ text, before }) =>
      (keepsLarge && !INSTANCE.test(text)) || before !== undefined || text.length <= MAX_VALUE_LENGTH,
  );
  return hasReply && (waited ?? 0) < MIN_WAIT_NS ? { ...fields, values } : { ...line, values };
}
