/** The parts of a message or operation that a step can focus on. `focus.ts` describes them. */
import type { DescribedCall, Identity, LogAnalysis } from "@gossip-glomers/checkers";
import type { Datum, SendEvent } from "@gossip-glomers/trace";
import type { Dissemination } from "../evidence/value-flow.ts";
import type { LogRecord } from "./log-records.ts";

/** The record that a step is about. */
export interface RecordFocus extends LogRecord {
  /** Other values under the same key that are involved in the anomaly. */
  readonly otherValues?: readonly Identity[];
}

/**
 * The part of a client's operation that a step highlights. This needs only the history, and works without a
 * trace.
 */
type OperationFocus =
  | { readonly on: "echo" }
  | { readonly on: "element"; readonly element: Datum }
  | { readonly on: "keys"; readonly keys: ReadonlySet<Identity> }
  | { readonly on: "record"; readonly analysis: LogAnalysis; readonly record: RecordFocus }
  | { readonly on: "call"; readonly call: DescribedCall };

type MessageFocus =
  | { readonly on: "body" | "type" | "overwrite" | "forward" | "client" | "second-reply" }
  | { readonly on: "in-reply-to"; readonly request: SendEvent }
  | { readonly on: "listed-offset" | "carried-key"; readonly key: string }
  | { readonly on: "polled-pair"; readonly key: string; readonly index: number }
  | { readonly on: "dissemination"; readonly dissemination: Dissemination };

export type Focus = OperationFocus | MessageFocus;
