/** The simulator's half of the shim's instrumentation. */
import { resolve } from "node:path";
import type { SourceLine } from "@gossip-glomers/history";
import type { GuestSystem } from "../../host/guest.ts";
import type { PlannedPause, ProcessInstrumentation } from "../../process/instrumentation.ts";
import { type Effect, ProtocolError, readNumber } from "../../process/protocol.ts";
import { Pauses } from "../../python/record/pauses.ts";
import type { RustProgram } from "../program.ts";

export interface InstrumentationOptions {
  readonly program: RustProgram;
  /** Returns std's backtrace for one return address, given as an offset in the executable. */
  readonly describe: (offset: number) => string;
  readonly maxPauseMs: number;
}

export class RustInstrumentation implements ProcessInstrumentation {
  readonly #options: InstrumentationOptions;
  readonly #pauses: Pauses;
  readonly #stacks = new Map<number, readonly number[]>();

  constructor(system: GuestSystem, options: InstrumentationOptions) {
    this.#options = options;
    this.#pauses = new Pauses(system, options.maxPauseMs);
  }

  beginTurn(): PlannedPause | null {
    return this.#pauses.plan();
  }

  locate(): undefined {
    return undefined;
  }

  locateLack(effect: Effect): SourceLine | undefined {
    return this.#findOwnLine(readNumber(effect, 2));
  }

  answer(): never {
    throw new ProtocolError("the shim asks nothing");
  }

  apply(effect: Effect): void {
    switch (effect[0]) {
      case "stack":
        this.#stacks.set(readNumber(effect, 1), Array.isArray(effect[2]) ? effect[2].map(Number) : []);
        break;
      case "pause":
        this.#pauses.begin(readNumber(effect, 1));
        break;
      case "resume": {
        const source = this.#findOwnLine(readNumber(effect, 1)) ?? { file: "a library", line: 1, text: "" };
        this.#pauses.end({ source, message: null, overtakenBy: [] });
        this.#pauses.report(null);
        break;
      }
    }
  }

  #findOwnLine(stack: number): SourceLine | undefined {
    const { program, describe } = this.#options;
    for (const offset of this.#stacks.get(stack) ?? []) {
      for (const [, path = "", digits] of describe(offset).matchAll(/^ +at (.+?):(\d+)(?::\d+)?$/gm)) {
        const source = program.sources.get(resolve(program.root, path));
        const line = Number(digits);
        if (source !== undefined)
          return { file: source.file, line, text: source.text.split("\n")[line - 1]?.trim() ?? "" };
      }
    }
    return undefined;
  }
}
