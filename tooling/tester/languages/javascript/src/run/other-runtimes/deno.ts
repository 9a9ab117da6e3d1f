/** A shim for `Deno`, covering the standard streams and features with a `process` equivalent. */
import { inspect, types } from "node:util";
import type { ProcessParts } from "../process.ts";
import { REASONS } from "../unsupported.ts";
import { awaitInput, completeWrite, createShim, createStdinStream } from "./shim.ts";

export function createDeno(parts: ProcessParts, process: NodeJS.Process): object {
  const members = {
    stdin: createStdin(parts),
    stdout: createOutput(1, parts),
    stderr: createOutput(2, parts),
    args: process.argv.slice(2),
    env: createEnv(parts, process.env),
    pid: process.pid,
    noColor: true,
    cwd: process.cwd,
    exit: process.exit,
    inspect,
  };
  return createShim("Deno", members, parts);
}

function createStdin(parts: ProcessParts): object {
  const { streams, unsupported } = parts;
  let readable: ReadableStream<Uint8Array> | undefined;
  const members = {
    get readable() {
      readable ??= createStdinStream(parts);
      return readable;
    },
    read: (target: Uint8Array) => awaitInput(parts, () => streams.read(target)),
    readSync(target: Uint8Array): number {
      const byteCount = streams.read(target);
      // The real `readSync` would block until input arrives. We can simulate that only for calls detected at
      // build time. This call was missed, so abort.
      if (byteCount === 0 && target.length > 0) unsupported.abort("Deno.stdin.readSync", REASONS.missing);
      return byteCount;
    },
    isTerminal: () => false,
  };
  return createShim("Deno.stdin", members, parts);
}

function createOutput(descriptor: 1 | 2, parts: ProcessParts): object {
  function writeSync(bytes: unknown): number {
    if (!types.isUint8Array(bytes)) throw new TypeError("expected typed ArrayBufferView");
    parts.streams.write(descriptor, bytes);
    return bytes.length;
  }
  const write = async (bytes: unknown): Promise<number> => completeWrite(parts, writeSync(bytes));
  let writable: WritableStream | undefined;
  const members = {
    get writable() {
      writable ??= new WritableStream({ write: async (bytes) => void (await write(bytes)) });
      return writable;
    },
    write,
    writeSync,
    isTerminal: () => false,
  };
  return createShim(descriptor === 1 ? "Deno.stdout" : "Deno.stderr", members, parts);
}

function createEnv(parts: ProcessParts, env: NodeJS.ProcessEnv): object {
  const members = {
    get: (name: string) => (Object.hasOwn(env, name) ? env[name] : undefined),
    has: (name: string) => Object.hasOwn(env, name),
    set: (name: string, value: string) => void Reflect.set(env, name, value),
    delete: (name: string) => void Reflect.deleteProperty(env, name),
    toObject: () => ({ ...env }),
  };
  return createShim("Deno.env", members, parts);
}
