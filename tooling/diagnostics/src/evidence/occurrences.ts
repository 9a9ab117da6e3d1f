/**
 * Lists where written values occur in a trace: at which node, in which role, and at which field path. This is
 * the input of field-roles.ts.
 *
 * Gossip repeats each value many times, so only the first occurrence of each combination is kept. Nodes and
 * values are indices, which lets typed arrays do that test.
 */
import { getOrAdd, type Run } from "@gossip-glomers/checkers";
import { isClient, type OperationEvent, type SendEvent } from "@gossip-glomers/history";
import { type FieldPath, FieldPaths } from "./field-paths.ts";
import { Journal } from "./journal.ts";
import { type KeyedDatum, valuesReadBy, valuesWrittenBy } from "./operation-values.ts";
import { type WrittenValue, WrittenValues } from "./written-values.ts";

type OccurrenceKind =
  /** A client sent the value to the node. */
  | "written"
  /** A service sent the number to the node. Where the service got it cannot be traced. */
  | "external"
  /** The node returned the value to a client. */
  | "read"
  | "sent"
  | "received";

export interface Occurrence {
  readonly kind: OccurrenceKind;
  /** The node's index, from 0 to `nodeCount - 1`. */
  readonly node: number;
  /** The `index` of the written value. */
  readonly value: number;
  /** Defined for the kinds "sent" and "received". */
  readonly path: FieldPath | undefined;
}

/** Only a protocol with generated field names has more paths, and nothing can be inferred about those. */
const MAX_PATHS = 100;

export class Occurrences {
  /** In trace order. */
  readonly all: Occurrence[] = [];
  readonly writtenValues: WrittenValues;
  readonly paths: FieldPaths;
  /** The paths that once held a number which no client had written by then. */
  readonly refuted: Set<FieldPath> = new Set();
  readonly #run: Run;
  readonly #nodeIndices: ReadonlyMap<string | undefined, number>;
  /** 1 for each value that a client has written so far. */
  readonly #isWritten: Uint8Array;
  /** For each kind and path index, a matrix of nodes by values with 1 for each recorded occurrence. */
  readonly #recorded = new Map<OccurrenceKind, Map<number, Uint8Array>>();
  /** By message id, the occurrences to record if that message arrives. */
  readonly #inFlight = new Map<number, Occurrence[]>();

  constructor(run: Run) {
    this.#run = run;
    this.writtenValues = WrittenValues.of(run);
    const journal = Journal.of(run);
    this.paths = new FieldPaths(this.writtenValues.isKeyed, (reply) => journal.requestOf(reply));
    this.#isWritten = new Uint8Array(this.writtenValues.all.length);
    const nodes = new Set([...run.operationEvents.values()].flatMap(({ node }) => node ?? []));
    this.#nodeIndices = new Map([...nodes].map((node, index) => [node, index]));
    for (const event of run.events) {
      if (event.kind === "send") this.#onSend(event);
      else if (event.kind === "recv") this.#onDelivery(event.id);
      else if (event.kind === "op") this.#onOperation(event);
    }
  }

  get nodeCount(): number {
    return this.#nodeIndices.size;
  }

  /** Whether both ends of a message are nodes to which clients sent requests. */
  isBetweenNodes({ src, dest }: SendEvent): boolean {
    return this.#nodeIndices.has(src) && this.#nodeIndices.has(dest);
  }

  #onSend(message: SendEvent): void {
    const sender = this.#nodeIndices.get(message.src);
    const receiver = this.#nodeIndices.get(message.dest);
    this.#recordWrites(this.writtenValues.inRequest(message.id), receiver);
    if (isClient(message.src) || receiver === undefined) return;
    if (sender === undefined) this.#onExternalMessage(message, receiver);
    else this.#onPeerMessage(message, sender, receiver);
  }

  #onExternalMessage(message: SendEvent, receiver: number): void {
    let previous: number | undefined;
    this.paths.visitNumbers(message, (number) => {
      // A number is visited once for each possible key.
      if (number === previous) return;
      previous = number;
      // A service's reply does not name the clients' key, so the number counts under every key.
      for (const { index } of this.writtenValues.withValue(number)) this.#record("external", receiver, index);
    });
  }

  #onPeerMessage(message: SendEvent, sender: number, receiver: number): void {
    const onArrival: Occurrence[] = [];
    this.paths.visitNumbers(message, (number, path, key) => {
      if (this.refuted.has(path)) return;
      const value = this.writtenValues.find(number, key)?.index;
      if (value === undefined || this.#isWritten[value] === 0) {
        this.#refute(path);
        return;
      }
      this.#record("sent", sender, value, path);
      if (this.#shouldRecord("received", receiver, value, path))
        onArrival.push({ kind: "received", node: receiver, value, path });
    });
    if (onArrival.length > 0) this.#inFlight.set(message.id, onArrival);
  }

  #onDelivery(messageId: number): void {
    for (const { kind, node, value, path } of this.#inFlight.get(messageId) ?? []) {
      if (path !== undefined && !this.refuted.has(path)) this.#record(kind, node, value, path);
    }
    this.#inFlight.delete(messageId);
  }

  #onOperation(event: OperationEvent): void {
    const { op } = event;
    if (op.type === "invoke") {
      const receiver = this.#nodeIndices.get(this.#run.operationEvents.get(op.index)?.node);
      this.#recordWrites(this.#lookUp(valuesWrittenBy(op)), receiver);
    }
    const node = this.#nodeIndices.get(event.node);
    if (op.type !== "ok" || node === undefined) return;
    for (const { index } of this.#lookUp(valuesReadBy(op, this.writtenValues.isKeyed)))
      this.#record("read", node, index);
  }

  #lookUp(values: readonly KeyedDatum[]): readonly WrittenValue[] {
    return values.flatMap(([value, key]) => this.writtenValues.find(value, key) ?? []);
  }

  #recordWrites(values: readonly WrittenValue[], node: number | undefined): void {
    for (const { index } of values) {
      this.#isWritten[index] = 1;
      if (node !== undefined) this.#record("written", node, index);
    }
  }

  /** A refuted path no longer counts towards `MAX_PATHS`. */
  #refute(path: FieldPath): void {
    this.refuted.add(path);
    this.#recorded.get("sent")?.delete(path.index);
    this.#recorded.get("received")?.delete(path.index);
  }

  #record(kind: OccurrenceKind, node: number, value: number, path?: FieldPath): void {
    if (!this.#shouldRecord(kind, node, value, path)) return;
    const valueCount = this.writtenValues.all.length;
    const matrices = getOrAdd(this.#recorded, kind, () => new Map<number, Uint8Array>());
    const matrix = getOrAdd(matrices, path?.index ?? 0, () => new Uint8Array(this.nodeCount * valueCount));
    matrix[node * valueCount + value] = 1;
    this.all.push({ kind, node, value, path });
  }

  #shouldRecord(kind: OccurrenceKind, node: number, value: number, path?: FieldPath): boolean {
    const matrices = this.#recorded.get(kind);
    const matrix = matrices?.get(path?.index ?? 0);
    if (matrix === undefined) return (matrices?.size ?? 0) < MAX_PATHS;
    return matrix[node * this.writtenValues.all.length + value] === 0;
  }
}
