/**
 * A minimal reader for 64-bit little-endian ELF executables, following the System V ABI and its AMD64
 * supplement.
 */

const MAGIC = "\x7fELF\x02\x01";
const EM_X86_64 = 62;
const PT_INTERP = 3;
const SHT_SYMTAB = 2;

interface Section {
  readonly type: number;
  readonly bytes: Buffer;
  /** For a symbol table, the index of the section with its names. */
  readonly link: number;
}

export function isElfForX86(file: Buffer): boolean {
  return file.toString("latin1", 0, MAGIC.length) === MAGIC && file.readUInt16LE(18) === EM_X86_64;
}

export class Elf {
  readonly #file: Buffer;
  /** The names of the symbols. Empty if the executable is stripped. */
  readonly #names: Buffer;

  constructor(file: Buffer) {
    this.#file = file;
    const sections: readonly Section[] = this.#listHeaders(40, 58).map((header) => ({
      type: header.readUInt32LE(4),
      bytes: this.#slice(readAddress(header, 24), readAddress(header, 32)),
      link: header.readUInt32LE(40),
    }));
    const table = sections.find(({ type }) => type === SHT_SYMTAB);
    this.#names = (table && sections[table.link]?.bytes) ?? Buffer.alloc(0);
  }

  /** The path of the dynamic loader, or null for a static executable. */
  get interpreter(): string | null {
    const header = this.#listHeaders(32, 54).find((segment) => segment.readUInt32LE(0) === PT_INTERP);
    if (header === undefined) return null;
    return this.#slice(readAddress(header, 8), readAddress(header, 32) - 1).toString();
  }

  /** Whether the name of any symbol contains this text. */
  hasSymbol(part: string): boolean {
    return this.#names.includes(part);
  }

  /**
   * Lists a header table's entries. The ELF header stores the table's offset at `startField`, and the entry
   * size and count at `sizeField`.
   */
  #listHeaders(startField: number, sizeField: number): Buffer[] {
    const start = readAddress(this.#file, startField);
    const size = this.#file.readUInt16LE(sizeField);
    const length = this.#file.readUInt16LE(sizeField + 2);
    return Array.from({ length }, (_, index) => this.#slice(start + index * size, size));
  }

  #slice(start: number, size: number): Buffer {
    return this.#file.subarray(start, start + size);
  }
}

function readAddress(bytes: Buffer, offset: number): number {
  return Number(bytes.readBigUInt64LE(offset));
}
