/**
 * Recognises the copies of a command that has been applied, as Kafka does for its idempotent producers.
 *
 * An ID is `writer/number`, where the writer is one incarnation of a node, and numbers its commands in order.
 * One number per writer is enough: a command counts as applied once any later command of its writer has been.
 * That skips no command for which a client still waits, because every batch keeps its writers' order, and
 * omits a command only if it also omits the later ones, or if the command has timed out.
 */
export class AppliedIds {
  readonly #latestNumbers = new Map<string, number>();

  /** @param latestIds the result of `listLatest` */
  constructor(latestIds: readonly string[] = []) {
    for (const id of latestIds) this.add(id);
  }

  has(id: string): boolean {
    const { writer, number } = parseId(id);
    return number <= (this.#latestNumbers.get(writer) ?? -1);
  }

  /** Adds an ID that `has` does not find yet. */
  add(id: string): void {
    const { writer, number } = parseId(id);
    this.#latestNumbers.set(writer, number);
  }

  /** Returns each writer's latest ID. */
  listLatest(): string[] {
    return Array.from(this.#latestNumbers, ([writer, number]) => formatId(writer, number));
  }
}

export function formatId(writer: string, number: number): string {
  return `${writer}/${number}`;
}

function parseId(id: string): { readonly writer: string; readonly number: number } {
  const separator = id.lastIndexOf("/");
  return { writer: id.slice(0, separator), number: Number(id.slice(separator + 1)) };
}
