/**
 * Gives a Go binary's functions structured control flow.
 *
 * WebAssembly has no `goto`, so Go routes every jump through a dispatch loop, even for an `if`. This costs an
 * indirect branch, and hides the function's real loops from the engine's register allocator. We turn each
 * jump into a direct branch, like LLVM's "stackifier". The dispatch table remains only for resuming a
 * goroutine within a function. All other instructions and all addresses stay the same. Without this pass, a
 * solution of 5b takes 20% more CPU time.
 */
import { ByteReader, ByteWriter, EMPTY_BLOCK_TYPE, OP, UnexpectedCode } from "./binary.ts";
import { type Element, findLoops, listBlocks } from "./find-loops.ts";
import { type GoFunction, PC_LOCAL, parseFunction } from "./parse-function.ts";

const HEADER_BYTES = 8;
const CODE_SECTION = 10;

/**
 * Skip functions with more blocks, because `findLoops` recurses once per block. Such functions are
 * initializers, and run only once.
 */
const MAX_BASIC_BLOCKS = 1_500;

export function optimizeGoBinary(binary: Uint8Array): Uint8Array {
  const reader = new ByteReader(binary);
  const writer = new ByteWriter();
  writer.writeBytes(reader.readBytes(HEADER_BYTES));
  while (!reader.isAtEnd) {
    const section = reader.readByte();
    const content = reader.readBytes(reader.readNumber());
    writer.writeByte(section);
    writer.writeSized(section === CODE_SECTION ? optimizeCodeSection(content) : content);
  }
  return writer.bytes;
}

function optimizeCodeSection(section: Uint8Array): Uint8Array {
  const reader = new ByteReader(section);
  const writer = new ByteWriter();
  writer.writeNumber(reader.readNumber());
  while (!reader.isAtEnd) writer.writeSized(optimizeFunction(reader.readBytes(reader.readNumber())));
  return writer.bytes;
}

/** Leaves unrecognized code unchanged, so a new Go release can cost speed but not correctness. */
function optimizeFunction(body: Uint8Array): Uint8Array {
  try {
    const goFunction = parseFunction(body);
    return goFunction.blocks.length > MAX_BASIC_BLOCKS ? body : new FunctionWriter(goFunction).write();
  } catch (error) {
    if (error instanceof UnexpectedCode) return body;
    throw error;
  }
}

/** An enclosing WebAssembly `block` or `loop`. Branching to this label jumps to `element`. */
interface Label {
  readonly element: Element;
  readonly blocks: ReadonlySet<number>;
}

class FunctionWriter {
  readonly #function: GoFunction;
  readonly #writer = new ByteWriter();
  /** Innermost last. */
  readonly #labels: Label[] = [];

  constructor(goFunction: GoFunction) {
    this.#function = goFunction;
  }

  write(): Uint8Array {
    const { prologue, epilogue, blocks } = this.#function;
    const successors = blocks.map(({ pieces, fallsThrough }, index) => {
      const targets = pieces.flatMap((piece) => (piece.kind === "jump" ? [piece.target] : []));
      return fallsThrough && index + 1 < blocks.length ? [...targets, index + 1] : targets;
    });
    this.#writer.writeBytes(prologue);
    this.#writeSequence(findLoops(successors), 0);
    this.#writer.writeBytes(epilogue);
    return this.#writer.bytes;
  }

  /**
   * Opens one nested `block` per element, and emits each element after its block ends. Earlier code jumps to
   * an element by exiting that block.
   */
  #writeSequence(elements: readonly Element[], entry: number): void {
    for (const element of elements.toReversed()) this.#open(OP.block, element);
    this.#writeDispatch(elements, entry);
    for (const element of elements) {
      this.#close();
      if (typeof element === "number") {
        this.#writeBasicBlock(element);
      } else {
        this.#open(OP.loop, element);
        this.#writeSequence(element, listBlocks(element)[0] ?? 0);
        this.#close();
      }
    }
  }

  /**
   * Emits a branch to the element that contains the current program counter. If that element is a loop, a
   * nested dispatch continues inside the loop. The emitted code tests for `entry` first, because that is the
   * usual target.
   */
  #writeDispatch(elements: readonly Element[], entry: number): void {
    const writer = this.#writer;
    const { blockByPc } = this.#function;
    const labelByBlock = new Map<number, number>();
    for (const [label, element] of elements.entries()) {
      for (const block of listBlocks(element)) labelByBlock.set(block, label);
    }
    writer.writeInstruction(OP.localGet, PC_LOCAL);
    writer.writeInstruction(OP.i32Const, blockByPc.indexOf(entry));
    writer.writeByte(OP.i32Eq);
    writer.writeInstruction(OP.brIf, labelByBlock.get(entry) ?? 0);

    const firstPc = blockByPc.findIndex((block) => labelByBlock.has(block));
    const lastPc = blockByPc.findLastIndex((block) => labelByBlock.has(block));
    writer.writeInstruction(OP.localGet, PC_LOCAL);
    writer.writeInstruction(OP.i32Const, firstPc);
    writer.writeByte(OP.i32Sub);
    writer.writeInstruction(OP.brTable, lastPc - firstPc);
    for (const block of blockByPc.slice(firstPc, lastPc + 1))
      writer.writeNumber(labelByBlock.get(block) ?? 0);
  }

  #writeBasicBlock(index: number): void {
    const { blocks } = this.#function;
    const { pieces = [], fallsThrough = false } = blocks[index] ?? {};
    for (const piece of pieces) {
      if (piece.kind === "code") this.#writer.writeBytes(piece.bytes);
      else if (piece.kind === "jump") this.#writeJump(piece.target, piece.depth);
      else this.#writer.writeInstruction(piece.opcode, piece.depth + this.#labels.length);
    }
    if (!fallsThrough) return;
    if (index + 1 < blocks.length) this.#writeJump(index + 1, 0);
    else this.#writer.writeByte(OP.unreachable);
  }

  #writeJump(target: number, depth: number): void {
    const position = this.#labels.findLastIndex(({ blocks }) => blocks.has(target));
    // A jump into a loop passes through that loop's dispatch, so it must set the program counter.
    if (typeof this.#labels[position]?.element !== "number") {
      this.#writer.writeInstruction(OP.i32Const, this.#function.blockByPc.indexOf(target));
      this.#writer.writeInstruction(OP.localSet, PC_LOCAL);
    }
    this.#writer.writeInstruction(OP.br, depth + this.#labels.length - 1 - position);
  }

  #open(opcode: number, element: Element): void {
    this.#writer.writeByte(opcode);
    this.#writer.writeByte(EMPTY_BLOCK_TYPE);
    this.#labels.push({ element, blocks: new Set(listBlocks(element)) });
  }

  #close(): void {
    this.#writer.writeByte(OP.end);
    this.#labels.pop();
  }
}
