import type { Message } from "../message.ts";
import type { Node } from "../node/node.ts";
import { isReceivedMessage } from "../received-message.ts";

interface PrintedMessage {
  readonly src: unknown;
  readonly dest: unknown;
  readonly body: unknown;
}

/** The ID of the node that this process runs. It is undefined before `init`. */
let nodeId: string | undefined;

const loopbackTypes = new Set<string>();

/**
 * Sends the console's output to stderr. Stdout is only for messages: after any other line, Maelstrom ignores the
 * node for the rest of the run. An outgoing message stays on stdout, because a program may send it that way.
 *
 * This replaces the console's stream, and not its methods, because a program may have replaced those itself, as with
 * `console.debug = console.error`. Only Node's console has such a stream, so those of Deno and Bun stay as they are.
 */
export function redirectConsole(): void {
  if (Reflect.get(console, "_stdout") !== process.stdout) return;
  Reflect.set(console, "_stdout", Object.create(process.stdout, { write: { value: writeLines } }));
}

/** Lets the console recognise the messages that `node` has received. Call it before any other `onInit`. */
export function trackNodeId(node: Node): void {
  node.onInit(() => {
    nodeId = node.id;
  });
}

/** Lets the console recognise a message that the library sends to the node itself. */
export function trackSentMessage({ src, dest, body }: Message): void {
  if (src === dest) loopbackTypes.add(body.type);
}

function writeLines(text: string): void {
  for (const line of text.split(/(?<=\n)/)) {
    const message = parseMessage(line);
    if (message === null || isReceivedMessage(message, nodeId, loopbackTypes)) {
      process.stderr.write(line);
      continue;
    }
    // A program that does not use `runNode` reveals its ID when it replies to `init`.
    if (Object(message.body).type === "init_ok" && typeof message.src === "string") nodeId ??= message.src;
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
