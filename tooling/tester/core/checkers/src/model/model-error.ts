import type { Operation } from "@gossip-glomers/trace";

/** The part of a specification that made a mistake. */
export type SpecificationPart =
  | "initial"
  | "step"
  | "key"
  | "isReadOnly"
  | "leadsTo"
  | "canIgnore"
  | "fingerprint"
  | "describeState"
  | "parse"
  | "invariant";

/**
 * A bug in the user's model or invariant. The history gets no verdict. If the user's code threw, for example
 * by mutating a frozen state, `cause` holds that exception with its original stack.
 */
export class ModelError extends Error {
  override readonly name: string = "ModelError";
  readonly part: SpecificationPart;
  /** What went wrong, such as "threw TypeError: …". Callers can prefix their own name for `part`. */
  readonly problem: string;
  /** The invocation of the operation that was being handled, if any. */
  readonly operation: Operation | null;

  /** @param problem what `part` did wrong, as a verb phrase */
  constructor(part: SpecificationPart, problem: string, operation: Operation | null, options?: ErrorOptions) {
    const subject = part === "invariant" ? "the invariant" : `the model's \`${part}\``;
    const context = operation === null ? "" : `, at operation ${operation.index} (${operation.f})`;
    super(`${subject} ${problem}${context}`, options);
    this.part = part;
    this.problem = problem;
    this.operation = operation;
  }
}

/** Wraps what the user's code threw. */
export function thrownBy(part: SpecificationPart, cause: unknown, operation: Operation | null): ModelError {
  const text = cause instanceof Error ? `${cause.name}: ${cause.message}` : String(cause);
  return new ModelError(part, `threw ${text}`, operation, { cause });
}

/** Calls the user's code, and wraps any exception in a `ModelError`. */
export function guard<Result>(
  part: SpecificationPart,
  operation: Operation | null,
  call: () => Result,
): Result {
  try {
    return call();
  } catch (error) {
    throw thrownBy(part, error, operation);
  }
}
