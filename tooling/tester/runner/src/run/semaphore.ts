type Release = () => void;

/** A counting semaphore that is first in, first out, so that small requests cannot starve a large one. */
export class Semaphore {
  #free: number;
  readonly #queue: { readonly count: number; readonly grant: (release: Release) => void }[] = [];

  constructor(permits: number) {
    this.#free = permits;
  }

  acquire(count: number): Promise<Release> {
    return new Promise((grant) => {
      this.#queue.push({ count, grant });
      this.#serveQueue();
    });
  }

  #serveQueue(): void {
    for (;;) {
      const [next] = this.#queue;
      if (next === undefined || next.count > this.#free) return;
      const { count, grant } = next;
      this.#queue.shift();
      this.#free -= count;
      grant(() => {
        this.#free += count;
        this.#serveQueue();
      });
    }
  }
}
