const encoder = new TextEncoder();

/** The input that a program has not read yet. */
export class StdinQueue {
  #chunks: Uint8Array[] = [];

  push(text: string): void {
    this.#chunks.push(encoder.encode(text));
  }

  /** Moves as many bytes as fit into `target`, as a pipe does, and returns their number. */
  read(target: Uint8Array): number {
    let filled = 0;
    for (let chunk = this.#chunks[0]; chunk !== undefined; chunk = this.#chunks[0]) {
      const space = target.length - filled;
      if (chunk.length > space) {
        target.set(chunk.subarray(0, space), filled);
        this.#chunks[0] = chunk.subarray(space);
        return target.length;
      }
      target.set(chunk, filled);
      filled += chunk.length;
      this.#chunks.shift();
    }
    return filled;
  }
}
