/** Reads and writes WebAssembly's binary format: https://webassembly.github.io/spec/core/binary/ */

export const OP = {
  unreachable: 0x00,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  br: 0x0c,
  brIf: 0x0d,
  brTable: 0x0e,
  return: 0x0f,
  localGet: 0x20,
  localSet: 0x21,
  i32Const: 0x41,
  i32Eq: 0x46,
  i32Sub: 0x6b,
} as const;

/** The type of a block that has no result. */
export const EMPTY_BLOCK_TYPE = 0x40;

/** The code is not what Go's compiler is known to emit. */
export class UnexpectedCode extends Error {}

export class ByteReader {
  readonly bytes: Uint8Array;
  position = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.position >= this.bytes.length;
  }

  readByte(): number {
    const byte = this.bytes[this.position++];
    if (byte === undefined) throw new UnexpectedCode("unexpected end");
    return byte;
  }

  /** Consumes the next byte if it is `byte`. */
  accept(byte: number): boolean {
    const isNext = this.bytes[this.position] === byte;
    if (isNext) this.position += 1;
    return isNext;
  }

  /**
   * Reads an unsigned LEB128 number. Can also skip over a signed number, but the result is then correct only
   * for values from 0 to 2^31.
   */
  readNumber(): number {
    let result = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.readByte();
      result |= (byte & 0x7f) << shift;
      if (byte < 0x80) return result;
    }
  }

  readBytes(length: number): Uint8Array {
    this.position += length;
    return this.bytes.subarray(this.position - length, this.position);
  }

  /** Skips the operands of an instruction that does not branch. */
  skipOperands(opcode: number): void {
    const count = opcode === PREFIX_MISC ? MISC_OPERAND_COUNTS[this.readNumber()] : OPERAND_COUNTS[opcode];
    if (count === undefined) throw new UnexpectedCode(`opcode ${opcode}`);
    for (let operand = 0; operand < count; operand++) this.readNumber();
    if (opcode === F32_CONST) this.position += 4;
    if (opcode === F64_CONST) this.position += 8;
  }
}

const F32_CONST = 0x43;
const F64_CONST = 0x44;
const PREFIX_MISC = 0xfc;

/** The number of LEB128 operands, by opcode. */
const OPERAND_COUNTS = expandRanges([
  [0x00, 0x01, 0], // unreachable, nop
  [0x02, 0x04, 1], // block, loop, if
  [0x05, 0x05, 0], // else
  [0x0f, 0x0f, 0], // return
  [0x10, 0x10, 1], // call
  [0x11, 0x11, 2], // call_indirect
  [0x1a, 0x1b, 0], // drop, select
  [0x20, 0x24, 1], // locals and globals
  [0x28, 0x3e, 2], // loads and stores
  [0x3f, 0x42, 1], // memory.size, memory.grow, integer constants
  [0x43, 0xc4, 0], // float constants, arithmetic, conversions
]);

const MISC_OPERAND_COUNTS = expandRanges([
  [0, 7, 0], // saturating conversions
  [10, 10, 2], // memory.copy
  [11, 11, 1], // memory.fill
]);

function expandRanges(ranges: readonly (readonly [first: number, last: number, count: number])[]): number[] {
  const counts: number[] = [];
  for (const [first, last, count] of ranges) {
    for (let opcode = first; opcode <= last; opcode++) counts[opcode] = count;
  }
  return counts;
}

export class ByteWriter {
  #buffer = new Uint8Array(1_024);
  #length = 0;

  get bytes(): Uint8Array {
    return this.#buffer.subarray(0, this.#length);
  }

  writeByte(byte: number): void {
    this.#reserve(1);
    this.#buffer[this.#length++] = byte;
  }

  writeBytes(bytes: Uint8Array): void {
    this.#reserve(bytes.length);
    this.#buffer.set(bytes, this.#length);
    this.#length += bytes.length;
  }

  /** Writes the length, and then the bytes. */
  writeSized(bytes: Uint8Array): void {
    this.writeNumber(bytes.length);
    this.writeBytes(bytes);
  }

  /** Writes a non-negative LEB128 number. Signed and unsigned decoders both read the same value. */
  writeNumber(value: number): void {
    let rest = value;
    for (; rest >= 0x40; rest >>>= 7) this.writeByte((rest & 0x7f) | 0x80);
    this.writeByte(rest);
  }

  writeInstruction(opcode: number, operand: number): void {
    this.writeByte(opcode);
    this.writeNumber(operand);
  }

  #reserve(count: number): void {
    if (this.#length + count <= this.#buffer.length) return;
    const buffer = new Uint8Array(2 * (this.#length + count));
    buffer.set(this.bytes);
    this.#buffer = buffer;
  }
}
