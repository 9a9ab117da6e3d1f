/**
 * Walks a goroutine's stack from outside, with the table of functions and lines that Go's linker puts into
 * every program (the "pclntab"; see https://go.dev/s/go12symtab and Go's package debug/gosym).
 *
 * The walk runs no Go code, so it cannot affect the run. Inlined calls have no stack frame, so the build
 * disables inlining in the user's packages.
 */
import { type GoMemory, WORD_BYTES } from "./go-memory.ts";

/** The table begins with one of these: the first in Go 1.18 and 1.19, the second since 1.20. */
const MAGIC_NUMBERS = [0xffff_fff0, 0xffff_fff1];

/**
 * The four bytes after the magic number: two padding bytes, the instruction size (1) and the pointer size
 * (8).
 */
const WASM_ARCHITECTURE = 0x0801_0000;

/** The first bytes of a table, in each format that we can read. */
export const SYMBOL_TABLE_SIGNATURES: readonly Uint8Array[] = MAGIC_NUMBERS.map(
  (magic) => new Uint8Array(Uint32Array.of(magic, WASM_ARCHITECTURE).buffer),
);

/**
 * The byte position of each header field. Every field except `functionCount` points to a section of the
 * table.
 */
const HEADER = { functionCount: 8, names: 32, units: 40, files: 48, values: 56, functions: 64 };

/** Offsets in the record of a function. */
const RECORD = { name: 4, frameSizes: 16, fileIndexes: 20, lines: 24, unit: 32 };

/** A code address is `functionIndex * BLOCKS_PER_FUNCTION + blockIndex`. */
const BLOCKS_PER_FUNCTION = 2 ** 16;

/** The bottom frame of every goroutine. */
const GOROUTINE_EXIT = "runtime.goexit";

/** Bounds the cost of a walk in a deep recursion. */
const MAX_FRAMES = 128;

export interface StackFrame {
  /** With its import path, such as `main.(*server).broadcast`. */
  readonly functionName: string;
  /** As the compiler recorded it, such as `example.com/node/main.go`. */
  readonly file: string;
  readonly line: number;
  /** The lines of the whole function. */
  readonly firstLine: number;
  readonly lastLine: number;
  readonly sizeBytes: number;
}

/** Can be shared by all instances of a program, because the table's address is the same in each. */
export class SymbolTable {
  readonly #header: number;
  /** The address of each function's record, by the function's index. */
  readonly #records = new Map<number, number>();
  /** Caches one frame object per return address. A null entry ends the stack walk. */
  readonly #frames = new Map<number, StackFrame | null>();

  constructor(memory: GoMemory) {
    this.#header = findHeader(memory);
    if (this.#header < 0) return;
    const functions = this.#findSection(memory, HEADER.functions);
    const count = memory.readUint32(this.#header + HEADER.functionCount);
    // An entry starts with a code address in older Go releases, and with a function index in newer releases.
    const scale = memory.readUint32(functions + 8) >= BLOCKS_PER_FUNCTION ? BLOCKS_PER_FUNCTION : 1;
    for (let entry = functions; entry < functions + 8 * count; entry += 8) {
      this.#records.set(memory.readUint32(entry) / scale, functions + memory.readUint32(entry + 4));
    }
  }

  /**
   * Returns the frames of the running goroutine, innermost first. There are none if the table's format is
   * unknown.
   *
   * @param stackPointer - must point at a return address. This holds when Go calls a WebAssembly import.
   */
  walkStack(memory: GoMemory, stackPointer: number): StackFrame[] {
    const frames: StackFrame[] = [];
    let address = stackPointer >>> 0;
    while (frames.length < MAX_FRAMES) {
      const frame = this.findFrame(memory, memory.readInt64(address));
      if (frame === null) break;
      frames.push(frame);
      address += WORD_BYTES + frame.sizeBytes;
    }
    return frames;
  }

  /**
   * Like `walkStack`, for a blocked goroutine.
   *
   * @param context - the address of two saved words: the goroutine's stack pointer, then its program counter
   */
  walkParkedStack(memory: GoMemory, context: number): StackFrame[] {
    const frame = this.findFrame(memory, memory.readInt64(context + WORD_BYTES));
    if (frame === null) return [];
    return [frame, ...this.walkStack(memory, memory.readUint32(context) + frame.sizeBytes)];
  }

  /** Describes the call that returns to `returnAddress`. */
  findFrame(memory: GoMemory, returnAddress: number): StackFrame | null {
    let frame = this.#frames.get(returnAddress);
    if (frame === undefined) {
      frame = this.#decodeFrame(memory, returnAddress);
      this.#frames.set(returnAddress, frame);
    }
    return frame;
  }

  #decodeFrame(memory: GoMemory, returnAddress: number): StackFrame | null {
    const functionIndex = Math.floor(returnAddress / BLOCKS_PER_FUNCTION);
    const record = this.#records.get(functionIndex);
    if (record === undefined) return null;
    const names = this.#findSection(memory, HEADER.names);
    const functionName = memory.readCString(names + memory.readUint32(record + RECORD.name));
    if (functionName === GOROUTINE_EXIT) return null;

    // Subtract 1, because a return address points to the block after the call.
    const block = (returnAddress % BLOCKS_PER_FUNCTION) - 1;
    const values = this.#findSection(memory, HEADER.values);
    const readTable = (field: number) =>
      readValueTable(memory.bytes, values + memory.readUint32(record + field));
    const lookUp = (field: number): number => {
      const table = readTable(field);
      return (table.find(({ endBlock }) => block < endBlock) ?? table.at(-1))?.value ?? -1;
    };
    const lines = readTable(RECORD.lines).map(({ value }) => value);

    const fileIndex = memory.readUint32(record + RECORD.unit) + lookUp(RECORD.fileIndexes);
    const fileOffset = memory.readUint32(this.#findSection(memory, HEADER.units) + 4 * fileIndex);
    const file = memory.readCString(this.#findSection(memory, HEADER.files) + fileOffset);
    return {
      functionName,
      file,
      line: lookUp(RECORD.lines),
      firstLine: Math.min(...lines),
      lastLine: Math.max(...lines),
      sizeBytes: lookUp(RECORD.frameSizes),
    };
  }

  #findSection(memory: GoMemory, field: number): number {
    return this.#header + memory.readUint32(this.#header + field);
  }
}

/** Returns the table's address, or -1. */
function findHeader(memory: GoMemory): number {
  const words = new Uint32Array(memory.bytes.buffer);
  let index = words.indexOf(WASM_ARCHITECTURE, 1);
  while (index >= 0 && !MAGIC_NUMBERS.includes(words[index - 1] ?? 0)) {
    index = words.indexOf(WASM_ARCHITECTURE, index + 1);
  }
  return index < 0 ? -1 : (index - 1) * Uint32Array.BYTES_PER_ELEMENT;
}

interface ValueRange {
  readonly value: number;
  /** The first block for which the value no longer holds. */
  readonly endBlock: number;
}

/**
 * Decodes a table that maps a function's blocks to values, such as line numbers. Each entry is two varints.
 * The first is a zigzag-encoded delta from the previous value (initially -1). The second is how many blocks
 * have the new value.
 */
function readValueTable(bytes: Uint8Array, start: number): ValueRange[] {
  let position = start;
  const readVarint = (): number => {
    let result = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = bytes[position++] ?? 0;
      result |= (byte & 0x7f) << shift;
      if (byte < 0x80) return result;
    }
  };
  let value = -1;
  let endBlock = 0;
  const ranges: ValueRange[] = [];
  for (let zigzag = readVarint(); zigzag !== 0 || ranges.length === 0; zigzag = readVarint()) {
    value += (zigzag >>> 1) ^ -(zigzag & 1);
    endBlock += readVarint();
    ranges.push({ value, endBlock });
  }
  return ranges;
}
