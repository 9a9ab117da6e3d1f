import { locateOffset, type TextPosition } from "../text.ts";

/** A history file is malformed. */
export class HistorySyntaxError extends Error implements TextPosition {
  override readonly name: string = "HistorySyntaxError";
  readonly line: number;
  readonly column: number;
  /** How to fix the problem. Undefined if the user only needs to correct the line. */
  readonly advice: string | undefined;

  constructor(problem: string, bytes: Uint8Array, offset: number, advice?: string) {
    super(problem);
    const { line, column } = locateOffset(bytes, offset);
    this.line = line;
    this.column = column;
    this.advice = advice;
  }
}

interface FieldErrorOptions {
  /** The position of the malformed operation in the history. Defaults to the operation being parsed. */
  readonly position?: number;
  readonly advice?: string;
}

/** A field of an operation is missing or malformed. The parser converts this to a `HistorySyntaxError`. */
export class OperationFieldError extends Error {
  override readonly name: string = "OperationFieldError";
  readonly field: string;
  readonly options: FieldErrorOptions;

  constructor(field: string, problem: string, options: FieldErrorOptions = {}) {
    super(problem);
    this.field = field;
    this.options = options;
  }
}
