/** The exceptions that a node's code does not catch, as data for its `Runtime` and as text for its log. */
import { describeWithoutStack, toText } from "./log/describe-error.ts";
import type { Json } from "./message.ts";
import type { Incoming } from "./node/incoming.ts";

/**
 * An uncaught exception in a node. An `RpcError` does not count: from a handler it is a reply, and from a
 * timer a failed call.
 */
export type NodeException =
  | {
      /** An `onInit` hook is the handler of `init`. */
      readonly origin: "handler";
      readonly error: unknown;
      readonly request: Incoming;
      /** Set if the handler has not thrown, but has returned a reply that the node refuses to send. */
      readonly invalidReply?: InvalidReply;
    }
  | {
      /** A task of `after` or `every`; the function that registers the handlers; or any other callback. */
      readonly origin: "timer" | "setup" | "callback";
      readonly error: unknown;
    };

export interface InvalidReply {
  /** The body as its receiver would have parsed it. */
  readonly body: Json;
  /** Explains how the body differs from the handler's result, as when a Set has become `{}`. */
  readonly note: string | null;
}

/** Returns the text of an exception for a log, without stack frames. It may have several lines. */
export function describeException(exception: NodeException): string {
  return `${describeOrigin(exception)}: ${describeWithoutStack(exception.error)}`;
}

/** Names the code that threw. */
export function describeOrigin(exception: NodeException): string {
  switch (exception.origin) {
    case "handler": {
      const { src, body } = exception.request;
      // The type may be any JSON value here, even one that `String` throws on.
      return `The handler for ${toText(body.type)} from ${src} failed`;
    }
    case "timer":
      return "A timer's task failed; the node keeps running";
    case "setup":
      return "The node could not be started";
    case "callback":
      return "Uncaught exception; the node keeps running";
  }
}
