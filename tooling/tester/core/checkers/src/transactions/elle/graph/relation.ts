/**
 * The relations by which one transaction precedes another. Each is a bit, because two transactions can be
 * related in several ways at once: T2 may read what T1 wrote, and also be invoked after T1 completed.
 */

/** Write dependency: the second overwrote what the first wrote. */
export const WW = 1;
/** Read dependency: the second read what the first wrote. */
export const WR = 2;
/** Anti-dependency: the second overwrote what the first read. */
export const RW = 4;
/** One process ran the first and then the second. */
export const PROCESS = 8;
/** The first completed before the second was invoked. */
export const REALTIME = 16;

export const DATA: number = WW | WR | RW;

/** In the order of the bits. */
const NAMES = ["ww", "wr", "rw", "process", "realtime"];

export function relationNames(relations: number): readonly string[] {
  return NAMES.filter((_, bit) => (relations & (1 << bit)) !== 0);
}

/**
 * If an edge has several relations, Elle labels it with the first match in this list.
 *
 * The labels decide the kind of a cycle. For registers, wr comes first and every ww edge is also a wr edge.
 * Write cycles are therefore reported as G1c (MAELSTROM.md 15.4).
 */
export type Precedence = readonly number[];

/** The first relation of `precedence` that is among `relations`, or 0. */
export function preferredRelation(precedence: Precedence, relations: number): number {
  return precedence.find((relation) => (relations & relation) !== 0) ?? 0;
}
