/** The type of the generated validators. */

/** A validator compiled by ajv. After a failure, it leaves the errors on its `errors` property. */
export interface Validate {
  (body: unknown): boolean;
  errors?: readonly AjvError[] | null;
}

/** The fields of ajv's error object that we use. */
export interface AjvError {
  /** JSON Pointer to the value that the keyword was applied to. */
  readonly instancePath: string;
  readonly keyword: string;
  readonly params: { readonly [name: string]: unknown };
  readonly message?: string;
}
