/**
 * A minimal reader for 64-bit little-endian ELF executables, following the System V ABI and its AMD64
 * supplement.
 */

const MAGIC = "\x7fELF\x02\x01";
const EM_X86_64 = 62;
const PT_INTERP = 3;
const SHT_SYMTAB = 2;

/** The byte offsets of the fields that we read, under their names in the ABI. */
const FILE_HEADER = { e_machine: 18, e_phoff: 32, e_shoff: 40, e_phentsize: 54, e_shentsize: 58 };
const SECTION_HEADER = { sh_type: 4, sh_offset: 24, sh_size: 32, sh_link: 40 };
const PROGRAM_HEADER = { p_type: 0, p_offset: 8, p_filesz: 32 };

interface Section {
  readonly type: number;
  readonly bytes: Buffer;
  /** For a symbol table, the index of the section with its names. */
  readonly link: number;
}

export function isElfForX86(file: Buffer): boolean {
  return (
    file.toString("latin1", 0, MAGIC.length) === MAGIC &&
    file.readUInt16LE(FILE_HEADER.e_machine) === EM_X86_64
  );
}

export class Elf {
  readonly #file: Buffer;
  /** The names of the symbols. Empty if the executable is stripped. */
  readonly #names: Buffer;

  constructor(file: Buffer) {
    this.#file = file;
    const headers = this.#listHeaders(FILE_HEADER.e_shoff, FILE_HEADER.e_shentsize);
    const sections: readonly Section[] = headers.map((header) => ({
      type: header.readUInt32LE(SECTION_HEADER.sh_type),
      bytes: this.#slice(
        readAddress(header, SECTION_HEADER.sh_offset),
        readAddress(header, SECTION_HEADER.sh_size),
      ),
      link: header.readUInt32LE(SECTION_HEADER.sh_link),
    }));
    const table = sections.find(({ type }) => type === SHT_SYMTAB);
    this.#names = (table && sections[table.link]?.bytes) ?? Buffer.alloc(0);
  }

  /** The path of the dynamic loader, or null for a static executable. */
  get interpreter(): string | null {
    const headers = this.#listHeaders(FILE_HEADER.e_phoff, FILE_HEADER.e_phentsize);
    const header = headers.find((segment) => segment.readUInt32LE(PROGRAM_HEADER.p_type) === PT_INTERP);
    if (header === undefined) return null;
    // Omit the terminating zero byte.
    const length = readAddress(header, PROGRAM_HEADER.p_filesz) - 1;
    return this.#slice(readAddress(header, PROGRAM_HEADER.p_offset), length).toString();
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
