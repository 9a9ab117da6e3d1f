/**
 * Generates valid histories in Jepsen's EDN, for benchmarks.
 *
 * Clients run concurrently against a correct in-memory database. Each operation takes effect atomically at a
 * random point between its invocation and its completion, so every history is linearizable. A size always
 * gives the same history.
 */
import { closeSync, openSync, writeFileSync } from "node:fs";

/** Returns a random integer from 0 to `bound` - 1. */
export type RandomInt = (bound: number) => number;

/** An operation that a client has chosen. Values are EDN text. */
export interface Request {
  readonly f: string;
  readonly value: string;
  /** Applies the operation to the database. */
  execute(): Completion;
}

export interface Completion {
  readonly type: "ok" | "fail" | "info";
  readonly value: string;
}

export interface HistoryKind {
  readonly name: string;
  /** The `-w` of `glomers check`. */
  readonly workload: string;
  readonly processCount: number;
  /** Creates an empty database, and returns the function that chooses the next operation on it. */
  createDatabase(randomInt: RandomInt): () => Request;
}

export const HISTORY_KINDS: readonly HistoryKind[] = [
  { name: "register", workload: "lin-kv", processCount: 5, createDatabase: createRegister },
  { name: "list-append", workload: "txn-list-append", processCount: 10, createDatabase: createLists },
];

const REGISTER_VALUE_COUNT = 5;

/** One register with equal shares of reads, writes and compare-and-sets, as in Knossos' `cas-register`. */
function createRegister(randomInt: RandomInt): () => Request {
  let register: number | null = null;

  function read(): Request {
    return { f: "read", value: "nil", execute: () => ({ type: "ok", value: String(register ?? "nil") }) };
  }

  function write(next: number): Request {
    const value = String(next);
    const execute = (): Completion => {
      register = next;
      return { type: "ok", value };
    };
    return { f: "write", value, execute };
  }

  function cas(expected: number, next: number): Request {
    const value = `[${expected} ${next}]`;
    const execute = (): Completion => {
      if (register !== expected) return { type: "fail", value };
      register = next;
      return { type: "ok", value };
    };
    return { f: "cas", value, execute };
  }

  return () => {
    const choice = randomInt(3);
    if (choice === 0) return read();
    if (choice === 1) return write(randomInt(REGISTER_VALUE_COUNT));
    return cas(randomInt(REGISTER_VALUE_COUNT), randomInt(REGISTER_VALUE_COUNT));
  };
}

const ACTIVE_KEY_COUNT = 10;
const MAX_APPENDS_PER_KEY = 32;
const MAX_TXN_LENGTH = 4;

interface List {
  readonly key: number;
  readonly elements: number[];
  /** The number of appends that clients have chosen, including those that are not executed yet. */
  appendCount: number;
}

/** Appends `element` to the list, or reads the list if `element` is null. */
interface MicroOp {
  readonly list: List;
  readonly element: number | null;
}

/** Transactions of reads and appends, as in Elle's `list-append`. A full list is replaced by a new key. */
export function createLists(randomInt: RandomInt): () => Request {
  const activeLists = new Map<number, List>();
  let nextKey = 0;

  function chooseMicroOp(): MicroOp {
    const slot = randomInt(ACTIVE_KEY_COUNT);
    let list = activeLists.get(slot);
    if (list === undefined || list.appendCount === MAX_APPENDS_PER_KEY) {
      list = { key: nextKey++, elements: [], appendCount: 0 };
      activeLists.set(slot, list);
    }
    if (randomInt(2) === 0) return { list, element: null };
    list.appendCount++;
    return { list, element: list.appendCount };
  }

  function printRequest({ list, element }: MicroOp): string {
    return element === null ? `[:r ${list.key} nil]` : `[:append ${list.key} ${element}]`;
  }

  function execute(microOp: MicroOp): string {
    const { list, element } = microOp;
    if (element !== null) list.elements.push(element);
    const hasResult = element === null && list.elements.length > 0;
    return hasResult ? `[:r ${list.key} [${list.elements.join(" ")}]]` : printRequest(microOp);
  }

  return () => {
    const txn = Array.from({ length: 1 + randomInt(MAX_TXN_LENGTH) }, chooseMicroOp);
    return {
      f: "txn",
      value: `[${txn.map(printRequest).join(" ")}]`,
      execute: () => ({ type: "ok", value: `[${txn.map(execute).join(" ")}]` }),
    };
  };
}

const MAX_STEP_NS = 200_000;

/** Yields two lines for each operation: its invocation and its completion. */
function* generateLines(kind: HistoryKind, operationCount: number): Iterable<string> {
  const randomInt = createRandomInt(operationCount);
  const chooseRequest = kind.createDatabase(randomInt);
  const inFlight = new Map<number, { readonly request: Request; completion: Completion | null }>();
  // As in Jepsen, a client continues as a new process after an operation whose outcome is unknown.
  const processes = Array.from({ length: kind.processCount }, (_, client) => client);
  let invocationCount = 0;
  let index = 0;
  let time = 0;

  function printLine(type: string, process: number, f: string, value: string): string {
    return `{:index ${index++}, :time ${time}, :type :${type}, :process ${process}, :f :${f}, :value ${value}}\n`;
  }

  // Each step advances one random client: it invokes, takes effect, or completes.
  while (invocationCount < operationCount || inFlight.size > 0) {
    time += 1 + randomInt(MAX_STEP_NS);
    const client = randomInt(kind.processCount);
    const process = processes[client] ?? client;
    const call = inFlight.get(process);
    if (call === undefined) {
      if (invocationCount === operationCount) continue;
      invocationCount++;
      const request = chooseRequest();
      inFlight.set(process, { request, completion: null });
      yield printLine("invoke", process, request.f, request.value);
    } else if (call.completion === null) {
      call.completion = call.request.execute();
    } else {
      inFlight.delete(process);
      if (call.completion.type === "info") processes[client] = process + kind.processCount;
      yield printLine(call.completion.type, process, call.request.f, call.completion.value);
    }
  }
}

const WRITE_BUFFER_CHARS = 2 ** 20;

export function writeHistory(path: string, kind: HistoryKind, operationCount: number): void {
  const file = openSync(path, "w");
  let buffer = "";
  for (const line of generateLines(kind, operationCount)) {
    buffer += line;
    if (buffer.length < WRITE_BUFFER_CHARS) continue;
    writeFileSync(file, buffer);
    buffer = "";
  }
  writeFileSync(file, buffer);
  closeSync(file);
}

/** The mulberry32 generator. */
function createRandomInt(seed: number): RandomInt {
  let state = seed;
  return (bound) => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) % bound;
  };
}
