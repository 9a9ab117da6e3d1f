/** Reads and writes Go's values in the linear memory of one instance. */

export const WORD_BYTES = 8;

const TWO_32 = 2 ** 32;

const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

/**
 * Returns the address of a word in an import's frame. The arguments begin above the return address, and the
 * results follow them. A string takes two words, a slice three, and every other value here takes one.
 */
export function wordAt(stackPointer: number, index: number): number {
  return (stackPointer >>> 0) + WORD_BYTES * (index + 1);
}

export class GoMemory {
  view: DataView = new DataView(new ArrayBuffer(0));
  bytes: Uint8Array = new Uint8Array(0);

  /** Call this whenever the memory has grown, because growth detaches the old buffer. */
  attach(buffer: ArrayBuffer): void {
    this.view = new DataView(buffer);
    this.bytes = new Uint8Array(buffer);
  }

  /** Also works for Go's 64-bit pointers and lengths, because their values fit in the low 32 bits. */
  readUint32(address: number): number {
    return this.view.getUint32(address, true);
  }

  writeUint32(address: number, value: number): void {
    this.view.setUint32(address, value, true);
  }

  readInt64(address: number): number {
    return this.readUint32(address) + this.view.getInt32(address + 4, true) * TWO_32;
  }

  writeInt64(address: number, value: number): void {
    this.view.setUint32(address, value >>> 0, true);
    this.view.setInt32(address + 4, Math.floor(value / TWO_32), true);
  }

  /** Returns a view of the bytes of a slice or a string. It is valid until Go runs again. */
  readSlice(address: number): Uint8Array {
    const start = this.readUint32(address);
    return this.bytes.subarray(start, start + this.readUint32(address + WORD_BYTES));
  }

  readString(address: number): string {
    return decoder.decode(this.readSlice(address));
  }

  /** Reads text that ends with a zero byte. */
  readCString(start: number): string {
    return decoder.decode(this.bytes.subarray(start, this.bytes.indexOf(0, start)));
  }
}
