import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { getOrAdd } from "@gossip-glomers/history";
import type { PythonProgram } from "../program.ts";
import { RUNNER_ARGS } from "../runner.ts";

const MAX_CODE_BYTES = 256 * 2 ** 20;

/**
 * Instruments the author's files, each once, and in a process of its own: a node that compiled would have other imports
 * and addresses than one that did not.
 */
export class Compiler {
  readonly #program: PythonProgram;
  readonly #codes = new Map<string, Uint8Array>();

  constructor(program: PythonProgram) {
    this.#program = program;
  }

  /** Returns what `loader.py` expects for the file. */
  compile(path: string, isRecording: boolean): Uint8Array {
    return getOrAdd(this.#codes, `${isRecording} ${path}`, () => {
      const { interpreter, environment, env } = this.#program;
      const args = [...RUNNER_ARGS, "compile", path, isRecording ? "1" : "0"];
      const { status, stdout, stderr } = spawnSync(interpreter, args, {
        input: this.#read(path),
        // A constant set is written in the order of its hashes.
        env: { ...environment, ...env, PYTHONHASHSEED: "0" },
        maxBuffer: MAX_CODE_BYTES,
      });
      if (status !== 0) throw new Error(`${path} cannot be compiled:\n${stderr}`);
      return stdout;
    });
  }

  /** A file may declare another encoding than UTF-8. Its text has then lost some characters. */
  #read(path: string): string | Uint8Array {
    const text = this.#program.sources.get(path)?.text;
    return text === undefined || text.includes("\uFFFD") ? readFileSync(path) : text;
  }
}
