/**
 * Finds the line that sends each message of a replay. As in the CLI, a reply maps to its handler's first
 * line.
 */

import type { Contract, Definition, Handler, Handlers, Message, Node } from "@gossip-glomers/protocol";
import { type ExactJson, isExactRecord, type SourceLocation } from "@gossip-glomers/trace";
import { findSourceLines, SOURCE_FILE } from "./stack.ts";

interface SenderLocator {
  noteDelivery(message: { readonly src: string; readonly body: ExactJson }): void;
  locateSender(message: Message): SourceLocation | undefined;
}

export function locateError(error: unknown): readonly SourceLocation[] {
  return findSourceLines(error).map((line) => ({ file: SOURCE_FILE, line }));
}

/** Call this before the server registers its handlers. */
export function createSenderLocator(
  node: Node,
  code: string,
  findRunningLine: () => SourceLocation | undefined,
): SenderLocator {
  const handlersByType = new Map<unknown, SourceLocation>();
  const handlersByRequest = new Map<string, SourceLocation | undefined>();
  const noteHandler = (type: string, handler: unknown): void => {
    const offset = typeof handler === "function" ? code.indexOf(String(handler)) : -1;
    if (offset < 0) return;
    handlersByType.set(type, { file: SOURCE_FILE, line: code.slice(0, offset).split("\n").length });
  };
  const { on, serve } = node;
  Object.assign(node, {
    on(definition: Definition<object, object>, handler: Handler<Definition<object, object>>): void {
      on.call(node, definition, handler);
      noteHandler(definition.type, handler);
    },
    serve(contract: Contract, handlers: Handlers<Contract>): void {
      serve.call(node, contract, handlers);
      for (const [name, { type }] of Object.entries(contract)) noteHandler(type, handlers[name]);
    },
  });
  return {
    noteDelivery({ src, body }) {
      if (!isExactRecord(body) || typeof body.msg_id !== "number") return;
      handlersByRequest.set(`${src} ${body.msg_id}`, handlersByType.get(body.type));
    },
    locateSender: ({ dest, body }) =>
      findRunningLine() ?? handlersByRequest.get(`${dest} ${body.in_reply_to}`),
  };
}
