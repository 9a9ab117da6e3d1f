/** Prints the lines of rows that run in parallel as if the rows had run one after another. */

export interface RowPrinter {
  /** Holds the text back until all earlier rows have ended. */
  print(text: string): void;
  end(): void;
}

interface OpenRow {
  readonly heldTexts: string[];
  hasEnded: boolean;
}

export class OrderedPrinter {
  readonly #print: (text: string) => void;
  /** Begins with the first row that has not ended. */
  readonly #rows: OpenRow[] = [];

  constructor(print: (text: string) => void) {
    this.#print = print;
  }

  /** Adds a row after all earlier ones. */
  addRow(): RowPrinter {
    const row: OpenRow = { heldTexts: [], hasEnded: false };
    this.#rows.push(row);
    return {
      print: (text) => {
        row.heldTexts.push(text);
        this.#flush();
      },
      end: () => {
        row.hasEnded = true;
        this.#flush();
      },
    };
  }

  #flush(): void {
    for (const row of [...this.#rows]) {
      for (const text of row.heldTexts.splice(0)) this.#print(text);
      if (!row.hasEnded) return;
      this.#rows.shift();
    }
  }
}
