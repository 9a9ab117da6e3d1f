/** Prints operations and their results in the notation of function calls: `cas(from: 1, to: 2)`. */
import type { AnyOperation, Transition } from "./model.ts";
import type { RecordedCall } from "./recorded-operations.ts";
import { isPlainObject, printValue } from "./values.ts";

/** How an operation ended, or could have ended. `output` is null if there is no meaningful result. */
export type DescribedOutcome =
  | { readonly type: "ok"; readonly output: string | null }
  | { readonly type: "fail"; readonly error: string | null }
  | { readonly type: "info" };

export interface DescribedCall extends Pick<RecordedCall, "invocation" | "completion"> {
  readonly text: string;
  readonly outcome: DescribedOutcome;
  /** Whether the operation is known to change nothing. */
  readonly isReadOnly: boolean;
}

/** @param op the operation as the model's `parse` returned it */
export function describeCall(
  { invocation, completion, recorded }: RecordedCall,
  op: AnyOperation,
  isReadOnly = false,
): DescribedCall {
  // The model's `parse` may wrap a value in an object. If `parse` changed the values, we therefore print
  // `{value: 1}` as `1`. Otherwise the key is part of the data, so we keep it.
  const isParsed = op.input !== recorded.input || op.output !== recorded.output;
  const text = printCall(op.f, op.input, isParsed);
  return { invocation, completion, text, outcome: describeOutcome(recorded, op, isParsed), isReadOnly };
}

export function printCall(f: string, input: unknown, isParsed = false): string {
  return `${f}(${input === null ? "" : printFields(input, isParsed)})`;
}

function describeOutcome(
  { type, error }: RecordedCall["recorded"],
  op: AnyOperation,
  isParsed: boolean,
): DescribedOutcome {
  if (type === "info") return { type };
  if (type === "fail") return { type, error: error ?? null };
  const output = printFields(op.output ?? null, isParsed);
  // Hide an output that only repeats the arguments, which is how Jepsen records operations without a result.
  // Keep null, which can be the result of a read that found nothing. A parsed output is the reply itself.
  const repeatsArguments = !isParsed && output !== "null" && output === printFields(op.input, isParsed);
  const hasResult = output !== "" && !repeatsArguments;
  return { type, output: hasResult ? output : null };
}

export function describeTransition(transition: Transition<unknown, unknown>): DescribedOutcome {
  if (transition.error !== undefined) return { type: "fail", error: transition.error };
  const output = "output" in transition ? printFields(transition.output ?? null, true) : "";
  return { type: "ok", output: output === "" ? null : output };
}

/**
 * Prints `{a: 1, b: 2}` as `a: 1, b: 2`, and a parsed `{a: 1}` as `1`. Any other value is printed as it is.
 */
function printFields(value: unknown, isParsed: boolean): string {
  if (!isPlainObject(value)) return printValue(value);
  const names = Object.keys(value);
  // Keep the braces if the keys look like data, such as account numbers, rather than argument names.
  const hasNamedFields = names.every((name) => /^[a-z_]/i.test(name));
  if (!hasNamedFields) return printValue(value);
  if (names.length === 1 && isParsed) return printValue(Object.values(value)[0]);
  return printValue(value).slice(1, -1);
}
