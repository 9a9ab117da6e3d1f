/** The transactions of a raw trace, as plain lists. */
import { isVector, Keyword } from "@gossip-glomers/history";
import { isNode, type RawMessage, type RawTrace, toJson } from "./raw-trace.ts";

export interface RawTxn {
  readonly client: string;
  /** The node that was asked, and those that it asked itself before it answered. */
  readonly nodes: readonly string[];
  readonly type: string;
  /** Places in the trace: when the client began and ended, when the request reached the node and when that answered. */
  readonly began: number;
  readonly ended: number;
  readonly asked: number;
  readonly answered: number;
  /** When another node answered the one that was asked, last. */
  readonly forwarded: number;
  /** Who carried it out, the message that asked for it, and when it was done. */
  readonly handler: string;
  readonly request: RawMessage | undefined;
  readonly done: number;
  readonly steps: readonly (readonly [f: string, key: unknown, value: unknown])[];
}

const known = new WeakMap<RawTrace, readonly RawTxn[]>();

export function txnsIn(raw: RawTrace): readonly RawTxn[] {
  const found = known.get(raw) ?? find(raw);
  known.set(raw, found);
  return found;
}

function find(raw: RawTrace): readonly RawTxn[] {
  const byId = new Map(raw.messages.map((message) => [message.id, message]));
  const open = new Map<unknown, number>();
  return raw.events.flatMap((event, ended): readonly RawTxn[] => {
    if (event.kind !== "op" || event.op.f !== "txn") return [];
    if (event.op.type === "invoke") open.set(event.op.process, ended);
    const [request, reply] = [byId.get(event.request ?? -1), byId.get(event.reply ?? -1)];
    if (event.op.type === "invoke" || event.node === undefined || !isVector(event.op.value)) return [];
    const asked = request?.arrived ?? ended;
    const answered = reply?.sent ?? Number.POSITIVE_INFINITY;
    const { node } = event;
    const sent = raw.messages.filter(
      (one) => one.src === node && isNode(one.dest) && one.sent >= asked && one.sent <= answered,
    );
    const back = raw.messages.filter(
      (one) => one.dest === node && isNode(one.src) && one.sent >= asked && one.arrived <= answered,
    );
    // Who passes a transaction on sends all of it, and waits for an answer.
    const passed = sent.findLast(
      (one) =>
        toJson(one.body).includes(toJson(request?.body.txn)) &&
        back.some((reply) => raw.replyTo(one) === reply),
    );
    const steps = event.op.value.map((step) => {
      const [f = null, key = null, value = null] = isVector(step) ? step : [];
      return [f instanceof Keyword ? f.name : String(f), key, value] as const;
    });
    return [
      {
        client: request?.src ?? "",
        nodes: [...new Set([node, ...sent.map(({ dest }) => dest)])],
        ...{ type: event.op.type, began: open.get(event.op.process) ?? 0, ended, asked, answered, steps },
        forwarded: back.at(-1)?.sent ?? answered,
        ...{
          handler: passed?.dest ?? node,
          request: passed ?? request,
          done: (passed && raw.replyTo(passed)?.sent) ?? answered,
        },
      },
    ];
  });
}

/** A value as a sentence has it: of a long list the last three elements. */
export function textOf(value: unknown): string {
  if (value === null || (Array.isArray(value) && value.length === 0)) return "nothing";
  if (!Array.isArray(value)) return toJson(value);
  return `[${value.length > 3 ? "…," : ""}${value.slice(-3).join()}]`;
}
