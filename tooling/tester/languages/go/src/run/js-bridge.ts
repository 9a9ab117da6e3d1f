/**
 * The imports behind Go's package `syscall/js`, through which the standard library uses files.
 *
 * Go sees only the own properties of the objects that it is given. It cannot follow a prototype to
 * `Function`, and from there to the real globals.
 */
import { type GoMemory, WORD_BYTES, wordAt } from "./go-memory.ts";
import type { GoImports } from "./webassembly.ts";

/** Go NaN-boxes references: the upper half holds these bits and a type, and the lower half an id. */
const NAN_BITS = 0x7ff8_0000;
const TYPE_MASK = 0b111;
const TYPE_BITS = { none: 0, object: 1, string: 2, function: 4 };

/** Go hardcodes ids 0 to 4 for these values, 5 for the global object, and 6 for the runtime object. */
const CONSTANTS: readonly unknown[] = [Number.NaN, 0, null, true, false];

const encoder = new TextEncoder();

/** Translates between JavaScript's values and the references that Go holds. */
class ValueTable {
  readonly #memory: GoMemory;
  readonly #values: unknown[];
  readonly #freeIds: number[] = [];

  constructor(memory: GoMemory, globals: object, runtime: object) {
    this.#memory = memory;
    this.#values = [...CONSTANTS, globals, runtime];
  }

  load(address: number): unknown {
    const id = this.#memory.readUint32(address);
    const upperHalf = this.#memory.readUint32(address + 4);
    if ((upperHalf & ~TYPE_MASK) === NAN_BITS) return this.#values[id];
    return id === 0 && upperHalf === 0 ? undefined : this.#memory.view.getFloat64(address, true);
  }

  /** Loads the elements of a `[]js.Value`. */
  loadList(address: number): unknown[] {
    const start = this.#memory.readUint32(address);
    const length = this.#memory.readUint32(address + WORD_BYTES);
    return Array.from({ length }, (_, index) => this.load(start + index * WORD_BYTES));
  }

  /** Allocates a new id for every reference. Go's garbage collector releases the id later. */
  store(address: number, value: unknown): void {
    const constantId = Number.isNaN(value) ? 0 : CONSTANTS.indexOf(value);
    if (constantId >= 0) {
      this.#storeReference(address, constantId, TYPE_BITS.none);
    } else if (value === undefined || typeof value === "number") {
      this.#memory.view.setFloat64(address, value ?? 0, true);
    } else {
      const id = this.#freeIds.pop() ?? this.#values.length;
      this.#values[id] = value;
      this.#storeReference(address, id, getTypeBits(value));
    }
  }

  release(id: number): void {
    this.#values[id] = undefined;
    this.#freeIds.push(id);
  }

  #storeReference(address: number, id: number, typeBits: number): void {
    this.#memory.writeUint32(address, id);
    this.#memory.writeUint32(address + 4, NAN_BITS | typeBits);
  }
}

function getTypeBits(value: unknown): number {
  if (typeof value === "string") return TYPE_BITS.string;
  return typeof value === "function" ? TYPE_BITS.function : TYPE_BITS.object;
}

function getOwnProperty(target: unknown, key: string | number): unknown {
  const isObject = typeof target === "object" && target !== null;
  return isObject && Object.hasOwn(target, key) ? Reflect.get(target, key) : undefined;
}

function setOwnProperty(target: unknown, key: string | number, value: unknown): void {
  if (typeof target !== "object" || target === null) return;
  Reflect.defineProperty(target, key, { value, writable: true, enumerable: true, configurable: true });
}

/**
 * Creates the imports. The comment above each import lists the slots in its stack frame. A slot is one word
 * unless noted. No import calls back into Go, so the stack cannot move during a call.
 *
 * @param globals - the result of `js.Global()`. Its constructors are plain functions.
 * @param runtime - the object through which Go creates and receives callbacks
 */
export function createJsImports(memory: GoMemory, globals: object, runtime: object): GoImports {
  const values = new ValueTable(memory, globals, runtime);
  const load = (sp: number, word: number): unknown => values.load(wordAt(sp, word));
  const loadString = (sp: number, word: number): string => memory.readString(wordAt(sp, word));
  const loadInteger = (sp: number, word: number): number => memory.readInt64(wordAt(sp, word));

  /** Calls `callee`. The stack layout at `address` is: arguments (3 words), result or exception, ok flag. */
  const call = (callee: unknown, address: number): void => {
    let result: unknown;
    let isOk = false;
    try {
      if (typeof callee !== "function") throw new TypeError("not a function");
      result = callee(...values.loadList(address));
      isOk = true;
    } catch (error) {
      result = error;
    }
    values.store(address + 3 * WORD_BYTES, result);
    memory.bytes[address + 4 * WORD_BYTES] = Number(isOk);
  };

  const copyBytes = (sp: number, source: unknown, target: unknown): void => {
    const isOk = source instanceof Uint8Array && target instanceof Uint8Array;
    memory.bytes[wordAt(sp, 5)] = Number(isOk);
    if (!isOk) return;
    const copied = source.subarray(0, target.length);
    target.set(copied);
    memory.writeInt64(wordAt(sp, 4), copied.length);
  };

  return {
    // Stack: the reference to release
    "syscall/js.finalizeRef": (sp) => values.release(memory.readUint32(wordAt(sp, 0))),
    // Stack: text (2 words), result
    "syscall/js.stringVal": (sp) => values.store(wordAt(sp, 2), loadString(sp, 0)),
    // Stack: object, key (2 words), result
    "syscall/js.valueGet": (sp) =>
      values.store(wordAt(sp, 3), getOwnProperty(load(sp, 0), loadString(sp, 1))),
    // Stack: object, key (2 words), value
    "syscall/js.valueSet": (sp) => setOwnProperty(load(sp, 0), loadString(sp, 1), load(sp, 3)),
    // Stack: object, key (2 words)
    "syscall/js.valueDelete": (sp) => setOwnProperty(load(sp, 0), loadString(sp, 1), undefined),
    // Stack: array, index, result
    "syscall/js.valueIndex": (sp) =>
      values.store(wordAt(sp, 2), getOwnProperty(load(sp, 0), loadInteger(sp, 1))),
    // Stack: array, index, value
    "syscall/js.valueSetIndex": (sp) => setOwnProperty(load(sp, 0), loadInteger(sp, 1), load(sp, 2)),
    // Stack: array, result
    "syscall/js.valueLength": (sp) => {
      const list = load(sp, 0);
      memory.writeInt64(wordAt(sp, 1), Array.isArray(list) || list instanceof Uint8Array ? list.length : 0);
    },
    // Stack: object, method name (2 words), arguments (3 words), result, ok flag
    "syscall/js.valueCall": (sp) => call(getOwnProperty(load(sp, 0), loadString(sp, 1)), wordAt(sp, 3)),
    // Stack: function, arguments (3 words), result, ok flag
    "syscall/js.valueInvoke": (sp) => call(load(sp, 0), wordAt(sp, 1)),
    "syscall/js.valueNew": (sp) => call(load(sp, 0), wordAt(sp, 1)),
    // Stack: value, constructor, result
    "syscall/js.valueInstanceOf": (sp) => {
      memory.bytes[wordAt(sp, 2)] = 0;
    },
    // Stack: value, resulting UTF-8 bytes, resulting length
    "syscall/js.valuePrepareString": (sp) => {
      const bytes = encoder.encode(String(load(sp, 0)));
      values.store(wordAt(sp, 1), bytes);
      memory.writeInt64(wordAt(sp, 2), bytes.length);
    },
    // Stack: UTF-8 bytes, target slice (3 words)
    "syscall/js.valueLoadString": (sp) => {
      const bytes = load(sp, 0);
      if (bytes instanceof Uint8Array) memory.readSlice(wordAt(sp, 1)).set(bytes);
    },
    // Stack: target slice (3 words), source, bytes copied, ok flag
    "syscall/js.copyBytesToGo": (sp) => copyBytes(sp, load(sp, 3), memory.readSlice(wordAt(sp, 0))),
    // Stack: target, source slice (3 words), bytes copied, ok flag
    "syscall/js.copyBytesToJS": (sp) => copyBytes(sp, memory.readSlice(wordAt(sp, 1)), load(sp, 0)),
  };
}
