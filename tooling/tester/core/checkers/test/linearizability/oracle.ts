/**
 * Linearizability by brute force, written from the definition and independent of `src`: is there a legal
 * sequential order of all completed operations and some indeterminate ones that respects real time?
 */
import { type Datum, isVector, Keyword, type Operation } from "@gossip-glomers/trace";

interface Call {
  readonly invocation: Operation;
  completion: Operation | undefined;
}

/** "maelstrom" ignores failed operations and accepts a read of nil in any state. */
export type Semantics = "definition" | "maelstrom";

/** For histories of one register without keys, whose values are numbers. */
export function isLinearizable(history: readonly Operation[], semantics: Semantics): boolean {
  const calls: Call[] = [];
  for (const operation of history) {
    if (operation.type === "invoke") calls.push({ invocation: operation, completion: undefined });
    const call = calls.findLast(({ invocation }) => invocation.process === operation.process);
    if (call !== undefined && (operation.type === "ok" || operation.type === "fail"))
      call.completion = operation;
  }
  return hasOrder(calls, null, semantics);
}

function hasOrder(remaining: readonly Call[], state: Datum, semantics: Semantics): boolean {
  if (remaining.every(({ completion }) => completion === undefined)) return true;
  return remaining.some((call) => {
    const isPreceded = remaining.some(
      ({ completion }) => completion !== undefined && completion.index < call.invocation.index,
    );
    if (isPreceded) return false;
    const next = step(state, call, semantics);
    const others = remaining.filter((other) => other !== call);
    return next !== "illegal" && hasOrder(others, next.state, semantics);
  });
}

/** The sequential specification. */
function step(
  state: Datum,
  { invocation, completion }: Call,
  semantics: Semantics,
): { state: Datum } | "illegal" {
  const { f, value } = invocation;
  const [from = null, to = null] = isVector(value) ? value : [];
  const unchangedIf = (isLegal: boolean) => (isLegal ? { state } : "illegal");
  if (completion?.type === "fail") {
    const [name] = isVector(completion.error) ? completion.error : [];
    const error = semantics === "definition" && name instanceof Keyword ? name.name : null;
    if (error === "key-does-not-exist" && f !== "write") return unchangedIf(state === null);
    if (error === "precondition-failed" && f === "cas") return unchangedIf(state !== from);
    return { state };
  }
  if (f === "write") return { state: value };
  if (f === "cas") return state === from ? { state: to } : "illegal";
  if (completion === undefined) return { state };
  return unchangedIf(completion.value === state || (semantics === "maelstrom" && completion.value === null));
}
