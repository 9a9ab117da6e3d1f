/**
 * Recognises that a node printed its input to stdout. The network takes such a line for a message from the
 * client, and delivers it again. So the fault that is recorded is only a consequence:
 *
 *     c0 → n0   init
 *     c0 → n0   init      (printed by n0; an unknown source, once c0 has left)
 *     n0 → c0   init_ok   (the second one; a late reply, once c0 has left)
 */
import { readQuotedMessage } from "@gossip-glomers/checkers";
import {
  bodyField,
  isExactRecord,
  Journal,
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

/** A client sends `init` once. Maelstrom's journal does not say who wrote a second copy, but only the node can. */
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
  return Journal.of(run)
    .deliveriesTo(node)
    .map(({ message }) => message);
}
