/** Prints the lines of parts that run in parallel as if the parts had run one after another. */

export interface OrderedWriter {
  /** Holds the text back until all earlier parts have ended. */
  print(text: string): void;
  end(): void;
}

interface OpenPart {
  readonly heldTexts: string[];
  hasEnded: boolean;
}

export class OrderedPrinter {
  readonly #print: (text: string) => void;
  /** The queue of parts, starting with the first that has not ended. */
  readonly #parts: OpenPart[] = [];

  constructor(print: (text: string) => void) {
    this.#print = print;
  }

  /** Adds a part after all earlier ones. */
  addPart(): OrderedWriter {
    const part: OpenPart = { heldTexts: [], hasEnded: false };
    this.#parts.push(part);
    return {
      print: (text) => {
        part.heldTexts.push(text);
        this.#flush();
      },
      end: () => {
        part.hasEnded = true;
        this.#flush();
      },
    };
  }

  #flush(): void {
    for (const part of [...this.#parts]) {
      for (const text of part.heldTexts.splice(0)) this.#print(text);
      if (!part.hasEnded) return;
      this.#parts.shift();
    }
  }
}
