/** The rows that run `glomers check` on a generated history. A size counts operations, or a transaction's steps. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { createLists, type RandomInt, type Request, writeHistory } from "../generate-history.ts";
import { CLI_BIN } from "../measure-search.ts";
import * as databases from "./databases.ts";
import type { Row } from "./row.ts";

const SIZE = 50_000;
const KEYS_IN_USE = 5;
const OPERATIONS_PER_NEW_KEY = 20;
/** Each full read is as long as the history, so their number must not grow. The last operations are full reads too. */
const FULL_READ_COUNT = 10;

interface Shape {
  readonly name: string;
  readonly clients: number;
  /** The percentage of operations that the database mishandles. */
  readonly faults?: number;
  /** The percentage of operations whose outcome is unknown. Half of them take effect. */
  readonly timeouts?: number;
  readonly hasOneKey?: boolean;
}

const VALID: Shape = { name: "valid", clients: 5 };
const BROKEN: Shape = { name: "broken", clients: 5, faults: 10 };
const TIMEOUTS: Shape = { name: "timeouts", clients: 5, timeouts: 10 };
const BROKEN_TIMEOUTS: Shape = { name: "timeouts, broken", clients: 5, timeouts: 10, faults: 10 };
const ONE_KEY: Shape = { name: "one key and client", clients: 1, hasOneKey: true };
const BROKEN_ONE_KEY: Shape = { name: "one key, broken", clients: 5, faults: 10, hasOneKey: true };

const KEYED_SHAPES = [VALID, BROKEN_TIMEOUTS, ONE_KEY, BROKEN_ONE_KEY];

interface Subject {
  readonly workload: string;
  readonly model?: string;
  readonly database: databases.Database;
  readonly shapes: readonly Shape[];
  readonly isSearch?: boolean;
}

const SUBJECTS: readonly Subject[] = [
  { workload: "echo", database: databases.echo, shapes: [VALID, BROKEN_TIMEOUTS] },
  { workload: "unique-ids", database: databases.uniqueIds, shapes: [VALID, BROKEN_TIMEOUTS] },
  { workload: "broadcast", database: databases.set("broadcast"), shapes: [VALID, BROKEN] },
  {
    workload: "g-set",
    model: "linearizable",
    database: databases.set("add"),
    shapes: [TIMEOUTS, BROKEN_TIMEOUTS],
  },
  { workload: "g-counter", database: databases.counter(0), shapes: [TIMEOUTS, BROKEN] },
  { workload: "pn-counter", database: databases.counter(-5), shapes: [TIMEOUTS, BROKEN] },
  { workload: "kafka", database: databases.logs, shapes: KEYED_SHAPES },
  {
    workload: "lin-kv",
    database: databases.registersByKey,
    shapes: [TIMEOUTS, ...KEYED_SHAPES],
    isSearch: true,
  },
  { workload: "txn-list-append", database: ({ randomInt }) => createLists(randomInt), shapes: [TIMEOUTS] },
  { workload: "txn-list-append", database: databases.lists, shapes: [ONE_KEY, BROKEN_ONE_KEY] },
  {
    workload: "txn-rw-register",
    database: databases.transactions({ read: "r", write: "w", initial: "nil" }, ({ chooseKey }) =>
      chooseKey(),
    ),
    shapes: KEYED_SHAPES,
    isSearch: true,
  },
  { workload: "bank", database: databases.bank, shapes: [TIMEOUTS, BROKEN] },
  { workload: "kv", database: databases.strings, shapes: [TIMEOUTS, BROKEN], isSearch: true },
  {
    workload: "multi-register",
    database: databases.transactions({ read: "read", write: "write", initial: "0" }, ({ randomInt }) =>
      randomInt(3),
    ),
    shapes: [VALID, BROKEN],
    isSearch: true,
  },
  { workload: "mutex", database: databases.mutex, shapes: [TIMEOUTS, BROKEN], isSearch: true },
  { workload: "queue", database: databases.queue, shapes: [VALID, TIMEOUTS, BROKEN], isSearch: true },
  { workload: "queue", model: "at-least-once", database: databases.queue, shapes: [BROKEN_TIMEOUTS] },
  { workload: "register", database: databases.register, shapes: [TIMEOUTS, BROKEN], isSearch: true },
];

function createDatabase(
  database: databases.Database,
  shape: Shape,
  size: number,
  randomInt: RandomInt,
): () => Request {
  let count = 0;
  // The end of the history is calm, so that its reads see every write.
  const isEnding = () => count > size - FULL_READ_COUNT;
  const chooseRequest = database({
    randomInt,
    chooseKey: () =>
      shape.hasOneKey ? 0 : Math.floor(count / OPERATIONS_PER_NEW_KEY) + randomInt(KEYS_IN_USE),
    isFaulty: () => randomInt(100) < (shape.faults ?? 0),
    isFullRead: () => isEnding() || count % Math.ceil(size / FULL_READ_COUNT) === 0,
  });
  return () => {
    count++;
    const request = chooseRequest();
    if (isEnding() || randomInt(100) >= (shape.timeouts ?? 0)) return request;
    return {
      ...request,
      execute() {
        if (randomInt(2) === 0) request.execute();
        return { type: "info", value: request.value };
      },
    };
  };
}

function listCheckArguments(file: string, workload: string, model?: string): readonly string[] {
  const modelArgs = model === undefined ? [] : ["--consistency-models", model];
  return [CLI_BIN, "check", file, "-w", workload, ...modelArgs];
}

function createConcurrentRow({ workload, model, database, isSearch = false }: Subject, shape: Shape): Row {
  return {
    name: `check ${model === undefined ? workload : `${workload}, ${model}`}: ${shape.name}`,
    size: SIZE,
    status: shape.faults === undefined ? exitCode.valid : exitCode.invalid,
    isSearch: isSearch && shape.clients > 1,
    prepare(project, size) {
      const kind = {
        name: shape.name,
        workload,
        processCount: shape.clients,
        createDatabase: (randomInt: RandomInt) => createDatabase(database, shape, size, randomInt),
      };
      writeHistory(join(project, "history.edn"), kind, size);
      return listCheckArguments("history.edn", workload, model);
    },
  };
}

/** A successful operation. Its reply is the same as its request, unless it has one. */
type Call = readonly [f: string, request: unknown, reply?: unknown];

/** A history in JSON in which no operations overlap. */
interface Sequence {
  readonly workload: string;
  readonly model?: string;
  readonly name: string;
  readonly status: number;
  listCalls(items: readonly number[]): readonly Call[];
}

const SEQUENCES: readonly Sequence[] = [
  {
    workload: "txn-list-append",
    model: "serializable",
    name: "lost updates on one key",
    status: exitCode.invalid,
    listCalls: (items) =>
      items.map((item) => [
        "txn",
        [
          ["r", 0, null],
          ["append", 0, item],
        ],
      ]),
  },
  {
    workload: "txn-rw-register",
    model: "serializable",
    name: "lost updates on one key",
    status: exitCode.invalid,
    listCalls: (items) =>
      items.map((item) => [
        "txn",
        [
          ["r", 0, null],
          ["w", 0, item],
        ],
      ]),
  },
  {
    workload: "txn-list-append",
    model: "serializable",
    name: "many readers, then many writers",
    status: exitCode.valid,
    listCalls: (items) =>
      items.map((item) => ["txn", [item < items.length / 2 ? ["r", 0, null] : ["append", 0, item]]]),
  },
  {
    workload: "txn-rw-register",
    name: "one long transaction",
    status: exitCode.valid,
    listCalls: (keys) => [
      ["txn", keys.map((key) => ["w", key, 1])],
      ["txn", keys.map((key) => ["r", key, null]), keys.map((key) => ["r", key, 1])],
    ],
  },
  {
    workload: "txn-list-append",
    name: "one long transaction, broken",
    status: exitCode.invalid,
    listCalls: (keys) => [
      ["txn", keys.map((key) => ["append", key, 1])],
      ["txn", keys.map((key) => ["r", key, null]), keys.map((key) => ["r", key, key % 2 === 0 ? [1] : []])],
    ],
  },
  {
    workload: "kafka",
    name: "one long poll, in reverse",
    status: exitCode.invalid,
    listCalls: (items) => [
      ...items.map((item): Call => ["send", [["send", "0", item]], [["send", "0", [item, item]]]]),
      ["poll", [["poll"]], [["poll", { 0: items.map((item) => [item, item]).reverse() }]]],
    ],
  },
  {
    workload: "queue",
    name: "one long queue",
    status: exitCode.valid,
    listCalls: (items) =>
      items.map((item) => {
        const half = Math.ceil(items.length / 2);
        return item < half ? ["enqueue", item] : ["dequeue", null, item - half];
      }),
  },
  {
    workload: "kv",
    name: "one long string",
    status: exitCode.valid,
    listCalls: (items) => [
      ...items.map((item): Call => ["append", ["a", `${item};`]]),
      ["get", ["a", null], ["a", `${items.join(";")};`]],
    ],
  },
];

function createSequentialRow({ workload, model, name, status, listCalls }: Sequence): Row {
  return {
    name: `check ${workload}: ${name}`,
    size: SIZE,
    status,
    prepare(project, size) {
      const lines: string[] = [];
      const calls = listCalls(Array.from({ length: size }, (_, item) => item));
      for (const [index, [f, request, reply = request]] of calls.entries()) {
        const process = index % VALID.clients;
        lines.push(JSON.stringify({ process, type: "invoke", f, value: request }));
        lines.push(JSON.stringify({ process, type: "ok", f, value: reply }));
      }
      writeFileSync(join(project, "history.json"), lines.join("\n"));
      return listCheckArguments("history.json", workload, model);
    },
  };
}

export const HISTORY_ROWS: readonly Row[] = [
  ...SUBJECTS.flatMap((subject) => subject.shapes.map((shape) => createConcurrentRow(subject, shape))),
  ...SEQUENCES.map(createSequentialRow),
];
