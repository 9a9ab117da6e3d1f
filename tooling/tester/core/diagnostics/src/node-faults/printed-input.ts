/**
 * Recognises a node that printed an incoming message to stdout. The network treats that line as a new message
 * from the client, and delivers it again. The host therefore records only a consequence: an unknown address,
 * or a late reply.
 *
 *     c0 → n0   init
 *     c0 → n0   init      printed by n0. If c0 has disconnected, this is an `unknown-address` fault.
 *     n0 → c0   init_ok   the second reply. If c0 has disconnected, this is a `late-reply` fault.
 */
import { readQuotedMessage } from "@gossip-glomers/checkers";
import {
  bodyField,
  isExactRecord,
  MessageIndex,
  type NodeFaultEvent,
  printExactJson,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";

export interface PrintedInput {
  readonly line: string;
  /** The message that the line repeats. Undefined if Maelstrom crashed before it stored its journal. */
  readonly input: SendEvent | undefined;
}

export function findPrintedInput(run: Run, { node, fault }: NodeFaultEvent): PrintedInput | undefined {
  if (fault.fault === "unknown-address") return findRepeatedInput(run, node, fault.line);
  return fault.fault === "late-reply" ? findRepeatedInit(run, node, fault.client) : undefined;
}

function findRepeatedInput(run: Run, node: string, line: string): PrintedInput | undefined {
  const printed = readQuotedMessage(line);
  if (!isExactRecord(printed) || printed.dest !== node) return undefined;
  const { src, body } = printed;
  if (!isExactRecord(body)) return undefined;
  const input = listInputs(run, node).find(
    (message) =>
      message.src === src && typeOf(message) === body.type && bodyField(message, "msg_id") === body.msg_id,
  );
  return input !== undefined || body.type === "init" ? { line, input } : undefined;
}

/**
 * Finds a second `init` in a Maelstrom run. The journal does not record who wrote it, but a client sends
 * `init` only once, so the node must have printed it.
 */
function findRepeatedInit(run: Run, node: string, client: string): PrintedInput | undefined {
  if (run.isReconstructed !== true) return undefined;
  const inits = listInputs(run, node).filter(
    (message) => message.src === client && typeOf(message) === "init",
  );
  const [input, copy] = new Set(inits);
  if (copy === undefined) return undefined;
  return { line: printExactJson({ src: copy.src, dest: copy.dest, body: copy.body }), input };
}

function listInputs(run: Run, node: string): readonly SendEvent[] {
  return MessageIndex.of(run)
    .deliveriesTo(node)
    .map(({ message }) => message);
}
