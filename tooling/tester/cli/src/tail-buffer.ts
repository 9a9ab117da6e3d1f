const MAX_CHARACTERS = 2_000;

/** Keeps the end of a child process's output, in bounded memory, for error messages. */
export class TailBuffer {
  #text = "";

  add(text: string): void {
    this.#text = (this.#text + text).slice(-MAX_CHARACTERS);
  }

  get text(): string {
    return this.#text.trim();
  }
}
