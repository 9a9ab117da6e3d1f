/**
 * Attributes messages to the source lines that sent them.
 *
 * The instrumented code reports each line before it makes a call or returns. A message belongs to the last
 * line that its sender reported, if that was at the same virtual time. A message that a library sends later
 * belongs to no line. A service's reply belongs to the line that sent the request.
 */

import type { Node } from "@gossip-glomers/protocol";
import { isExactRecord, type SendEvent } from "@gossip-glomers/trace";

/** The last line that a node reported. */
interface Position {
  readonly line: number;
  readonly previousLine: number;
  readonly node: Node;
  /** On the node's clock. The trace's clock differs, because it starts only when all nodes are ready. */
  readonly atMs: number;
}

export class LineTracker {
  readonly #sourceLines: readonly string[];
  /**
   * For each source line, a pattern that matches calls to its enclosing function. We take that to be the
   * nearest function declared at or above the line.
   */
  readonly #enclosingFunctionCalls: readonly (RegExp | undefined)[];

  readonly #positionByNode = new Map<string, Position>();
  // Message ids count from 0, and an array takes a fraction of the memory of a `Map`.
  readonly #lineByMessageId: (number | undefined)[] = [];
  /** The line that ran just before the one that sent the message. */
  readonly #previousLineByMessageId: (number | undefined)[] = [];
  /**
   * The line that sent each request, by sender and `msg_id`. Covers only receivers that have reported no
   * line, such as services.
   */
  readonly #lineByRequest = new Map<string, number>();

  constructor(code: string) {
    this.#sourceLines = code.split("\n");
    let callPattern: RegExp | undefined;
    this.#enclosingFunctionCalls = this.#sourceLines.map((text) => {
      const functionName = /\bfunction (\w+)/.exec(text)?.[1];
      if (functionName !== undefined) callPattern = new RegExp(`\\b${functionName}\\(`);
      return callPattern;
    });
  }

  recordLine(node: Node, line: number): void {
    if (!node.initialised) return;
    const previousLine = this.#positionByNode.get(node.id)?.line ?? line;
    this.#positionByNode.set(node.id, { line, previousLine, node, atMs: node.runtime.now() });
  }

  /** Call this at the moment when the message is sent. */
  recordSend({ id, src, dest, body }: SendEvent): void {
    const { msg_id, in_reply_to } = isExactRecord(body) ? body : {};
    const position = this.#positionByNode.get(src);
    if (position === undefined) {
      const requestLine = this.#lineByRequest.get(`${dest} ${in_reply_to}`);
      if (requestLine !== undefined) this.#lineByMessageId[id] = requestLine;
      return;
    }
    if (position.atMs !== position.node.runtime.now()) return;
    this.#lineByMessageId[id] = position.line;
    this.#previousLineByMessageId[id] = position.previousLine;
    if (msg_id === undefined || this.#positionByNode.has(dest)) return;
    this.#lineByRequest.set(`${src} ${msg_id}`, position.line);
  }

  getSendingLine(messageId: number): number | null {
    return this.#lineByMessageId[messageId] ?? null;
  }

  /**
   * Returns the line responsible for a message. If a helper function sent the message, returns the line that
   * called the helper.
   */
  getCallingLine(messageId: number): number | null {
    const sendingLine = this.getSendingLine(messageId);
    if (sendingLine === null) return null;
    const previousLine = this.#previousLineByMessageId[messageId] ?? sendingLine;
    const helperCall = this.#enclosingFunctionCalls[sendingLine - 1];
    return helperCall?.test(this.#sourceLines[previousLine - 1] ?? "") ? previousLine : sendingLine;
  }
}
