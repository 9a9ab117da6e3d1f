/** Proofs of the facts about what clients observed in a set. */

import { type Operation, printEdn } from "@gossip-glomers/trace";
import type { Params } from "../../src/wording/phrase.ts";
import type { Proofs } from "./proof.ts";
import { hadValue, lastRead, type RawRead, type RawTrace } from "./raw-trace.ts";

/** A successful read, as the history has it. */
interface Read {
  readonly node: string | undefined;
  readonly invocation: Operation;
  readonly completion: Operation;
  /** In EDN. */
  readonly elements: readonly string[];
}

export const SET_PROOFS: Proofs = {
  "value-missing": proveValueMissing,

  "unexpected-value": proveUnexpectedValue,
};

function proveValueMissing(fact: Params["value-missing"], raw: RawTrace): boolean {
  const { nodes, nodeCount, value, absence } = fact;
  const hasValue = ({ values }: RawRead) => values.includes(Number(value));
  const lacksItInTheEnd = (node: string) => {
    const read = lastRead(raw, node);
    return read !== undefined && !hasValue(read);
  };
  const isAcknowledged = listAddEvents(raw).some((add) => add.type === "ok" && String(add.value) === value);
  const readerCount = nodes.filter((node) =>
    raw.reads.some((read) => read.node === node && hasValue(read)),
  ).length;
  const neverReceivedIt = (node: string) => {
    const read = lastRead(raw, node);
    return read !== undefined && !hadValue(raw, node, Number(value), read.requestPosition);
  };
  const holdsByAbsence = {
    "never-received": readerCount === 0 && nodes.every(neverReceivedIt),
    "never-read": readerCount === 0,
    forgotten: readerCount === nodes.length,
    "partly-forgotten": readerCount > 0,
  };
  return (
    nodes.every(lacksItInTheEnd) &&
    new Set(raw.reads.map(({ node }) => node)).size === nodeCount &&
    isAcknowledged === fact.isAcknowledged &&
    holdsByAbsence[absence]
  );
}

function proveUnexpectedValue({ node, value, reason }: Params["unexpected-value"], raw: RawTrace): boolean {
  const reads = listReads(raw).filter(
    (read) => (read.node ?? null) === node && read.elements.includes(value.edn),
  );
  const adds = listAddEvents(raw).filter((add) => printEdn(add.value) === value.edn);
  const holdsByReason = {
    "duplicate-in-read": ({ elements }: Read) =>
      elements.indexOf(value.edn) !== elements.lastIndexOf(value.edn),
    "value-nobody-sent": () => adds.length === 0,
    "read-before-sent": ({ completion }: Read) =>
      adds.length > 0 && adds.every(({ index }) => index > completion.index),
    "failed-but-read": () => adds.some(({ type }) => type === "fail"),
  };
  return reads.some(holdsByReason[reason]);
}

/** The invocations and completions of all adds. */
function listAddEvents(raw: RawTrace): readonly Operation[] {
  return raw.events.flatMap((event) =>
    event.kind === "op" && /^(add|broadcast)$/.test(event.op.f) ? event.op : [],
  );
}

/** In the order of completion. */
function listReads(raw: RawTrace): readonly Read[] {
  const invocationByProcess = new Map<unknown, Operation>();
  const reads: Read[] = [];
  for (const event of raw.events) {
    if (event.kind !== "op" || event.op.f !== "read") continue;
    const { op, node } = event;
    if (op.type === "invoke") invocationByProcess.set(op.process, op);
    const invocation = invocationByProcess.get(op.process);
    if (op.type !== "ok" || invocation === undefined) continue;
    const elements = Array.isArray(op.value) ? op.value.map((element) => printEdn(element)) : [];
    reads.push({ node, invocation, completion: op, elements });
  }
  return reads;
}
