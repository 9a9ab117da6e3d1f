/** The results of validating a body against its schema. */

/** The place where a body violates its schema, and what was expected there. */
export interface Violation {
  /** A JSON Pointer (RFC 6901) into the body, such as `/delta`. Empty for the body itself. */
  readonly path: string;
  /** The expectation, such as `must be integer`. */
  readonly message: string;
}

/** Validates a body. Returns the first violation, or null if the body is valid. */
export type Check = (body: unknown) => Violation | null;

/** A validated payload, or the violation that made the body invalid. */
export type Parsed<Payload = object> =
  { readonly payload: Payload; readonly violation?: undefined } | { readonly violation: Violation };
