/** The record of a scenario, which `play.ts` writes and `model.ts` checks. All times are virtual. */
import type { Json } from "@gossip-glomers/protocol";
import type { Request } from "./scenario.ts";

/** The content of a key, which is undefined while the key is missing. */
export type Content = Json | undefined;

/** The service has accepted a write or a compare-and-set. */
export interface Effect {
  readonly at: number;
  /** The key's latest content before that. */
  readonly previous: Content;
  readonly stored: Content;
}

export type Outcome =
  /** A `readOr` that returns its fallback has the result undefined. */
  | { readonly kind: "success"; readonly result: unknown }
  | { readonly kind: "error"; readonly code: number; readonly isDefinite: boolean }
  | { readonly kind: "aborted" | "crashed" }
  | { readonly kind: "exception"; readonly text: string };

/** One call of a client's method. A node makes one at a time, so each of its requests belongs to one call. */
export interface Call extends Pick<Request, "nodeId" | "method" | "key" | "value"> {
  /** For `cas`, the `from` value. For `update`, the last value passed to its callback. */
  expected: Content;
  readonly retry: boolean;
  readonly distinct: boolean;
  readonly startedAt: number;
  readonly deadlineAt: number;
  readonly abortAt: number;
  endedAt: number;
  outcome: Outcome | undefined;
  /** Whether the service has refused a request of this call, or answered one with an indefinite error. */
  hasServiceFailed: boolean;
  /** The times at which the call sent its requests. */
  readonly sentAt: number[];
  readonly effects: Effect[];
}

export interface Version {
  readonly key: Json;
  readonly content: Content;
  readonly since: number;
}

export interface History {
  readonly calls: Call[];
  /** The true contents of the keys, oldest first. */
  readonly versions: Version[];
}
