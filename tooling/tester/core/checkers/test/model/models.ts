/**
 * Small objects for the tests, each twice: as a `Model`, and as an implementation that shares no code with it.
 * The implementation generates histories, and is what the oracle runs.
 */
import type { Json, Model } from "../../src/model/model.ts";

export interface Request {
  readonly f: string;
  readonly input: string | null;
}

/** A response and the resulting state. States are strings, so that the oracle can compare them directly. */
export interface Response {
  readonly next: string;
  readonly output: string | null;
  readonly error?: string;
}

export interface TestObject {
  readonly model: Model;
  readonly requests: readonly Request[];
  /** All responses of a correct object. It starts as "". */
  readonly respond: (state: string, request: Request) => readonly Response[];
}

const lock: Model<{ readonly owner: Json }> = {
  initial: { owner: null },
  errors: ["held", "not-owner"],
  step({ owner }, { f, input }) {
    if (f === "acquire") return owner === null ? { state: { owner: input } } : { error: "held" };
    return owner === input ? { state: { owner: null } } : { error: "not-owner" };
  },
};

const queue: Model<readonly Json[]> = {
  initial: [],
  step: (items, { f, input }) =>
    f === "enqueue" ? { state: [...items, input] } : { state: items.slice(1), output: items[0] ?? null },
};

/** `take` returns any element, so this model is nondeterministic. */
const pool: Model<ReadonlySet<Json>> = {
  initial: new Set(),
  errors: ["empty"],
  step(items, { f, input }) {
    if (f === "put") return { state: new Set([...items, input]) };
    if (items.size === 0) return { error: "empty" };
    return [...items].map((item) => ({
      state: new Set([...items].filter((other) => other !== item)),
      output: item,
    }));
  },
};

const log: Model<string> = {
  initial: "",
  isReadOnly: ({ f }) => f === "get",
  leadsTo: (text, { output }) => String(output).startsWith(text),
  step(text, { f, input }) {
    if (f === "get") return { output: text };
    return { state: f === "put" ? String(input) : text + String(input) };
  },
};

function requests(f: string, ...inputs: readonly (string | null)[]): readonly Request[] {
  return inputs.map((input) => ({ f, input }));
}

export const TEST_OBJECTS = {
  lock: {
    model: lock,
    requests: [...requests("acquire", "a", "b"), ...requests("release", "a", "b")],
    respond(state, { f, input }) {
      if (f === "acquire" && state !== "") return [{ next: state, output: null, error: "held" }];
      if (f === "release" && state !== input) return [{ next: state, output: null, error: "not-owner" }];
      return [{ next: f === "acquire" ? String(input) : "", output: null }];
    },
  },
  queue: {
    model: queue,
    requests: [...requests("enqueue", "a", "b", "c"), ...requests("dequeue", null, null, null)],
    respond: (state, { f, input }) => [
      f === "enqueue"
        ? { next: state + input, output: null }
        : { next: state.slice(1), output: state[0] ?? null },
    ],
  },
  pool: {
    model: pool,
    requests: [...requests("put", "a", "b", "c"), ...requests("take", null, null, null)],
    respond(state, { f, input }) {
      if (f === "put") return [{ next: state.replace(String(input), "") + input, output: null }];
      if (state === "") return [{ next: "", output: null, error: "empty" }];
      return [...state].map((item) => ({ next: state.replace(item, ""), output: item }));
    },
  },
  log: {
    model: log,
    requests: [
      ...requests("append", "a", "b"),
      ...requests("put", "c"),
      ...requests("get", null, null, null),
    ],
    respond(state, { f, input }) {
      if (f === "get") return [{ next: state, output: state }];
      return [{ next: (f === "append" ? state : "") + input, output: null }];
    },
  },
} as const satisfies { readonly [name: string]: TestObject };
