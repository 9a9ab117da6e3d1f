import type { Message } from "../message.ts";
import type { Node } from "../node/node.ts";
import { isReceivedMessage } from "../received-message.ts";

interface PrintedMessage {
  readonly src: unknown;
  readonly dest: unknown;
  readonly body: unknown;
}

interface TrackedNode {
  /** Undefined before `init`. */
  id?: string;
  readonly loopbackTypes: Set<string>;
}

/** Keyed by `process`, because the simulator lets successive processes use its own copy of this package. */
const nodesByProcess = /* @__PURE__ */ new WeakMap<object, TrackedNode>();

function getTrackedNode(): TrackedNode {
  const tracked = nodesByProcess.get(process) ?? { loopbackTypes: new Set() };
  nodesByProcess.set(process, tracked);
  return tracked;
}

/**
 * Redirects console output to stderr. If a node prints anything but a message to stdout, Maelstrom ignores
 * the node for the rest of the run. Outgoing messages still go to stdout, because a program may send them
 * with `console.log`.
 *
 * We replace the console's stream, because the program may have reassigned the methods, as in
 * `console.debug = console.error`. The Deno and Bun consoles have no such stream, and are not redirected.
 */
export function redirectConsole(): void {
  if (Reflect.get(console, "_stdout") !== process.stdout) return;
  Reflect.set(console, "_stdout", Object.create(process.stdout, { write: { value: writeLines } }));
}

/**
 * Records the node's ID, so that the console can recognise received messages. Call this before registering
 * any other `onInit` hook.
 */
export function trackNodeId(node: Node): void {
  node.onInit(() => {
    getTrackedNode().id = node.id;
  });
}

/** Lets the console recognise a message that the library sends to the node itself. */
export function trackSentMessage({ src, dest, body }: Message): void {
  if (src === dest) getTrackedNode().loopbackTypes.add(body.type);
}

function writeLines(text: string): void {
  const tracked = getTrackedNode();
  for (const line of text.split(/(?<=\n)/)) {
    const message = parseMessage(line);
    if (message === null || isReceivedMessage(message, tracked.id, tracked.loopbackTypes)) {
      process.stderr.write(line);
      continue;
    }
    // A program that does not use `runNode` reveals its ID when it replies to `init`.
    if (Object(message.body).type === "init_ok" && typeof message.src === "string")
      tracked.id ??= message.src;
    process.stdout.write(line);
  }
}

function parseMessage(line: string): PrintedMessage | null {
  // Skip lines that cannot be messages. Most logs are not JSON, and throwing a parse error is slow.
  if (!line.trimStart().startsWith("{")) return null;
  try {
    const fields: object = JSON.parse(line);
    return "src" in fields && "dest" in fields && "body" in fields ? fields : null;
  } catch {
    return null;
  }
}
