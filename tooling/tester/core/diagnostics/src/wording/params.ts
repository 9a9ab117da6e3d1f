/**
 * Types for the phrase params that need a `Renderer`. The wording table imports this file, and must not
 * import `phrase.ts`.
 */

/**
 * A phrase used as another phrase's param. It is loosely typed to avoid a circular type: `Phrase` is derived
 * from the table that declares these params. `phrase` checks it on creation, and `unnest` restores its type.
 */
export type NestedPhrase = { readonly id: string; readonly params: unknown };

/** A value from a history. It is serialized because keywords and big integers are not plain JSON. */
export type HistoryValue = {
  readonly edn: string;
  /** The value as JSON. Set only if a node wrote the value, and the JSON differs from `edn`. */
  readonly json?: string;
};

/** A key or value to show in a sentence. Strings are shown without quotation marks. */
export type Operand = string | HistoryValue;

/** A part of a message body. It is serialized because `JSON.parse` would round its numbers. */
export type BodyValue = { readonly json: string };

/** The second argument of a wording function. It renders params with the caller's overrides. */
export interface Renderer {
  phrase(phrase: NestedPhrase): string;
  value(value: HistoryValue): string;
}

/** Adapts a phrase about an operation to a history without messages. */
export interface HistoryParams {
  /** Set if the phrase's `node` is a client process, which receives replies instead of sending them. */
  readonly isClient?: true;
  /** The operation's `:node`. */
  readonly server?: string;
  /** Set if the history has one register, so that the phrase's `key` is only a placeholder. */
  readonly isKeyless?: true;
}
