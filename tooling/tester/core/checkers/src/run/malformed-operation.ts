import { type Operation, printEdn } from "@gossip-glomers/trace";

const MAX_VALUE_CHARS = 200;

/**
 * Thrown for an operation that the workload cannot produce, because the file was edited or belongs to another
 * workload.
 */
export class MalformedOperationError extends Error {
  override readonly name: string = "MalformedOperationError";
  readonly operation: Operation;
  /** The shape that the operation's value should have, such as `[key value]`. */
  readonly expected: string;

  /** @param expected completes the sentence "its value should be …" */
  constructor(operation: Operation, expected: string) {
    const { index, type, f, value } = operation;
    const text = printEdn(value);
    const excerpt = text.length <= MAX_VALUE_CHARS ? text : `${text.slice(0, MAX_VALUE_CHARS)}…`;
    super(
      `operation ${index} (${type} ${f}): its value is ${excerpt} and should be ${expected}; ` +
        "check that the history is one of this workload",
    );
    this.operation = operation;
    this.expected = expected;
  }
}
