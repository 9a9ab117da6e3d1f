/**
 * Recovers the basic blocks of a function from the shape that Go's assembler gives it (cmd/internal/obj/wasm):
 *
 *     block                     ;; left in order to switch goroutines; optional
 *       loop
 *         block … block
 *           local.get PC; br_table
 *         end  ⟨basic block 0⟩
 *         end  ⟨basic block 1⟩ …
 *       end
 *
 * A jump sets PC and repeats the loop. A function without jumps has no loop.
 */
import { ByteReader, EMPTY_BLOCK_TYPE, OP, UnexpectedCode } from "./binary.ts";

/**
 * The index of the local that holds PC, the function's parameter. PC is 0 in a normal call. Otherwise it says
 * where a goroutine resumes.
 */
export const PC_LOCAL = 0;

/** A piece of a basic block. `depth` is its nesting level (`block`, `loop`, `if`) within the basic block. */
export type Piece =
  | { readonly kind: "code"; readonly bytes: Uint8Array }
  | { readonly kind: "jump"; readonly target: number; readonly depth: number }
  | { readonly kind: "unwind"; readonly opcode: number; readonly depth: number };

export interface BasicBlock {
  readonly pieces: readonly Piece[];
  readonly fallsThrough: boolean;
}

export interface GoFunction {
  /** The bytes before and after the dispatch loop. */
  readonly prologue: Uint8Array;
  readonly epilogue: Uint8Array;
  /** The index of the basic block for each value of PC. */
  readonly blockByPc: readonly number[];
  readonly blocks: readonly BasicBlock[];
}

/**
 * The bytes of `global.get SP; local.set 1`. Under Go's calling convention, every function starts with them.
 */
const COPY_STACK_POINTER = [0x23, 0, OP.localSet, 1];

/** @throws {UnexpectedCode} if the function has no dispatch table, or is written in unusual assembly */
export function parseFunction(body: Uint8Array): GoFunction {
  const reader = new ByteReader(body);
  for (let groups = reader.readNumber(); groups > 0; groups--) {
    reader.readNumber();
    reader.readByte();
  }
  expect(reader, ...COPY_STACK_POINTER);

  const openers: { readonly opcode: number; readonly position: number }[] = [];
  while (!reader.accept(OP.localGet)) {
    const { position } = reader;
    const opcode = reader.readByte();
    if (opcode !== OP.block && opcode !== OP.loop) throw new UnexpectedCode("no dispatch table");
    expect(reader, EMPTY_BLOCK_TYPE);
    openers.push({ opcode, position });
  }
  expect(reader, PC_LOCAL, OP.brTable);
  const blockByPc = Array.from({ length: reader.readNumber() + 1 }, () => reader.readNumber());
  expect(reader, OP.end);

  const blockCount = (blockByPc.at(-1) ?? 0) + 1;
  const loop = openers.at(-blockCount - 1);
  if (loop?.opcode !== OP.loop) throw new UnexpectedCode("no dispatch loop");
  const blocks = Array.from({ length: blockCount }, (_, index) =>
    parseBasicBlock(reader, blockCount - 1 - index, blockByPc),
  );
  return {
    prologue: body.subarray(0, loop.position),
    epilogue: body.subarray(reader.position),
    blockByPc,
    blocks,
  };
}

function expect(reader: ByteReader, ...bytes: readonly number[]): void {
  if (!bytes.every((byte) => reader.accept(byte))) throw new UnexpectedCode("another shape");
}

/**
 * Reads up to and including the `end` that closes a basic block.
 *
 * @param loopLabel - the `br` operand that jumps to the dispatch loop from this basic block's top level
 */
function parseBasicBlock(reader: ByteReader, loopLabel: number, blockByPc: readonly number[]): BasicBlock {
  const pieces: Piece[] = [];
  let codeStart = reader.position;
  let depth = 0;
  let fallsThrough = true;
  // The starts of the two previous instructions, which in a jump are `i32.const` and `local.set`.
  let previous = -1;
  let beforePrevious = -1;

  const endCodeAt = (position: number): void => {
    pieces.push({ kind: "code", bytes: reader.bytes.subarray(codeStart, position) });
    codeStart = reader.position;
  };

  for (;;) {
    const start = reader.position;
    const opcode = reader.readByte();
    if (opcode === OP.end) {
      if (depth === 0) {
        endCodeAt(start);
        return { pieces, fallsThrough };
      }
      depth -= 1;
    } else if (opcode === OP.br || opcode === OP.brIf) {
      const label = reader.readNumber() - depth;
      if (label === loopLabel && opcode === OP.br) {
        const target = blockByPc[readAssignedPc(reader.bytes.subarray(beforePrevious, start))];
        if (target === undefined) throw new UnexpectedCode("jump out of the function");
        endCodeAt(beforePrevious);
        pieces.push({ kind: "jump", target, depth });
      } else if (label === loopLabel + 1) {
        endCodeAt(start);
        pieces.push({ kind: "unwind", opcode, depth });
      } else if (label >= 0) {
        throw new UnexpectedCode("unknown kind of branch");
      }
    } else {
      reader.skipOperands(opcode);
      if (opcode === OP.block || opcode === OP.loop || opcode === OP.if) depth += 1;
    }
    const isFinal = opcode === OP.br || opcode === OP.return || opcode === OP.unreachable;
    if (depth === 0 && isFinal) fallsThrough = false;
    beforePrevious = previous;
    previous = start;
  }
}

function readAssignedPc(assignment: Uint8Array): number {
  const reader = new ByteReader(assignment);
  expect(reader, OP.i32Const);
  const pc = reader.readNumber();
  expect(reader, OP.localSet, PC_LOCAL);
  return pc;
}
