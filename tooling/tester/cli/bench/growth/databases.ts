/** In-memory databases for generate-history.ts, one for each kind of history. Values are EDN text. */
import type { Completion, RandomInt, Request } from "../generate-history.ts";

export interface Behaviour {
  readonly randomInt: RandomInt;
  /** Chooses the key of the next operation. */
  chooseKey(): number;
  /** Decides whether the database mishandles this operation, usually by acknowledging a write that it drops. */
  isFaulty(): boolean;
  /** Whether the next operation is one of a few expensive reads, such as that of a whole set. */
  isFullRead(): boolean;
}

/** Creates an empty database, and returns the function that chooses the next operation on it. */
export type Database = (behaviour: Behaviour) => () => Request;

const ok = (value: string | number): Completion => ({ type: "ok", value: String(value) });

function read(f: string, value: string, getResult: () => string | number): Request {
  return { f, value, execute: () => ok(getResult()) };
}

/** A write that a faulty database acknowledges without applying it. */
function write({ isFaulty }: Behaviour, f: string, value: string | number, apply: () => unknown): Request {
  return read(f, String(value), () => {
    if (!isFaulty()) apply();
    return value;
  });
}

export const echo: Database = ({ randomInt, isFaulty }) => {
  return () => {
    const text = `"Please echo ${randomInt(128)}"`;
    return read("echo", text, () => `{:type "echo_ok", :echo ${isFaulty() ? '"wrong"' : text}}`);
  };
};

export const uniqueIds: Database = ({ isFaulty }) => {
  let lastId = 0;
  return () => read("generate", "nil", () => (isFaulty() ? lastId : ++lastId));
};

export function set(addFunction: string): Database {
  return (behaviour) => {
    const elements: number[] = [];
    let nextElement = 0;
    return () => {
      if (behaviour.isFullRead()) return read("read", "nil", () => `[${elements.join(" ")}]`);
      const element = nextElement++;
      return write(behaviour, addFunction, element, () => elements.push(element));
    };
  };
}

export function counter(minDelta: number): Database {
  return (behaviour) => {
    let sum = 0;
    return () => {
      if (behaviour.randomInt(2) === 0) return read("read", "nil", () => sum);
      const delta = minDelta + behaviour.randomInt(5 - minDelta);
      return write(behaviour, "add", delta, () => {
        sum += delta;
      });
    };
  };
}

export const registersByKey: Database = (behaviour) => {
  const registers = new Map<number, number>();
  return () => {
    const key = behaviour.chooseKey();
    if (behaviour.randomInt(2) === 0)
      return read("read", `[${key} nil]`, () => `[${key} ${registers.get(key) ?? "nil"}]`);
    const value = behaviour.randomInt(5);
    return write(behaviour, "write", `[${key} ${value}]`, () => registers.set(key, value));
  };
};

export const register: Database = (behaviour) => {
  let current = 0;
  return () => {
    if (behaviour.randomInt(2) === 0) return read("read", "nil", () => current);
    const value = behaviour.randomInt(5);
    return write(behaviour, "write", value, () => {
      current = value;
    });
  };
};

interface Dialect {
  readonly read: string;
  readonly write: string;
  readonly initial: string;
}

/** Transactions that read one register, and write a new value to another or to the same one. */
export function transactions(dialect: Dialect, getKey: (behaviour: Behaviour) => number): Database {
  return (behaviour) => {
    const registers = new Map<number, number>();
    let lastValue = 0;
    return () => {
      const readKey = getKey(behaviour);
      const writtenKey = getKey(behaviour);
      const value = ++lastValue;
      const print = (result: string | number) =>
        `[[:${dialect.read} ${readKey} ${result}] [:${dialect.write} ${writtenKey} ${value}]]`;
      return read("txn", print("nil"), () => {
        const result = registers.get(readKey) ?? dialect.initial;
        if (!behaviour.isFaulty()) registers.set(writtenKey, value);
        return print(result);
      });
    };
  };
}

/** Appends to lists, which only the full reads return. */
export const lists: Database = (behaviour) => {
  const listsByKey = new Map<number, number[]>();
  let lastElement = 0;
  return () => {
    const key = behaviour.chooseKey();
    const list = listsByKey.get(key) ?? [];
    listsByKey.set(key, list);
    if (behaviour.isFullRead())
      return read("txn", `[[:r ${key} nil]]`, () => `[[:r ${key} [${list.join(" ")}]]]`);
    const element = ++lastElement;
    return write(behaviour, "txn", `[[:append ${key} ${element}]]`, () => list.push(element));
  };
};

/**
 * Polls return the messages that no poll has returned yet, as in a consumer group. A faulty log gives the offset
 * of a dropped message to the next message too.
 */
export const logs: Database = (behaviour) => {
  const lengths = new Map<number, number>();
  const unpolled = new Map<number, string[]>();
  let lastMessage = 0;
  let hasSubscribed = false;

  function poll(): string {
    const entries = [...unpolled].map(([key, records]) => `"${key}" [${records.join(" ")}]`);
    unpolled.clear();
    return `[[:poll {${entries.join(", ")}}]]`;
  }

  function send(key: number, message: number): string {
    const offset = lengths.get(key) ?? 0;
    const record = `[${offset} ${message}]`;
    if (!behaviour.isFaulty()) {
      lengths.set(key, offset + 1);
      unpolled.set(key, [...(unpolled.get(key) ?? []), record]);
    }
    return `[[:send "${key}" ${record}]]`;
  }

  return () => {
    if (!hasSubscribed) {
      hasSubscribed = true;
      return read("subscribe", '["0"]', () => '["0"]');
    }
    if (behaviour.isFullRead() || behaviour.randomInt(2) === 0) return read("poll", "[[:poll]]", poll);
    const key = behaviour.chooseKey();
    const message = ++lastMessage;
    return read("send", `[[:send "${key}" ${message}]]`, () => send(key, message));
  };
};

/** A faulty transfer takes money from one account, and never adds it to the other. */
export const bank: Database = ({ randomInt, isFaulty }) => {
  const balances = [1e9, 1e9];
  return () => {
    if (randomInt(2) === 0) return read("read", "nil", () => `[${balances.join(" ")}]`);
    const from = randomInt(2);
    const value = `{:from ${from}, :to ${1 - from}, :amount 1}`;
    return read("transfer", value, () => {
      const credit = isFaulty() ? 0 : 1;
      for (const [account, balance] of balances.entries())
        balances[account] = account === from ? balance - 1 : balance + credit;
      return value;
    });
  };
};

export const strings: Database = (behaviour) => {
  const texts = new Map<number, string>();
  return () => {
    const key = behaviour.chooseKey();
    const choice = behaviour.randomInt(4);
    if (choice < 2) return read("get", `["${key}" nil]`, () => `["${key}" "${texts.get(key) ?? ""}"]`);
    const text = `${behaviour.randomInt(1000)};`;
    const value = `["${key}" "${text}"]`;
    if (choice === 2) return write(behaviour, "put", value, () => texts.set(key, text));
    return write(behaviour, "append", value, () => texts.set(key, (texts.get(key) ?? "") + text));
  };
};

export const mutex: Database = ({ randomInt, isFaulty }) => {
  let isLocked = false;
  return () => {
    const isAcquire = randomInt(2) === 0;
    const execute = (): Completion => {
      if (isLocked === isAcquire) return { type: "fail", value: "nil" };
      if (!isFaulty()) isLocked = isAcquire;
      return ok("nil");
    };
    return { f: isAcquire ? "acquire" : "release", value: "nil", execute };
  };
};

export const queue: Database = (behaviour) => {
  const elements: number[] = [];
  let nextElement = 0;
  const dequeue = (): Completion => {
    const element = elements.shift();
    return element === undefined ? { type: "fail", value: ":empty" } : ok(element);
  };
  return () => {
    if (behaviour.randomInt(3) > 0) return { f: "dequeue", value: "nil", execute: dequeue };
    const element = nextElement++;
    return write(behaviour, "enqueue", element, () => elements.push(element));
  };
};
