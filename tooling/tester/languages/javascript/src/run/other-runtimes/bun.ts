/**
 * Shims for `Bun` and its `console` extensions. They support the standard streams, plus Bun features that
 * have a Node equivalent.
 */
import { inspect, types } from "node:util";
import type { Timers } from "@gossip-glomers/simulator/host";
import type { ProcessParts } from "../process.ts";
import { REASONS } from "../unsupported.ts";
import { createShim, createStdinStream } from "./shim.ts";

export function createBun(parts: ProcessParts, process: NodeJS.Process, timers: Timers): object {
  const { system, startedAt, unsupported } = parts;
  const stdout = createOutput(1, parts);
  const stderr = createOutput(2, parts);
  let stream: ReadableStream<Uint8Array> | undefined;
  function getStream(): ReadableStream<Uint8Array> {
    stream ??= createStdinStream(parts);
    return stream;
  }
  const members = {
    stdin: createShim("Bun.stdin", { stream: getStream }, parts),
    stdout,
    stderr,
    async write(destination: unknown, data: unknown): Promise<number> {
      if (destination === stdout) return write(1, data, parts);
      if (destination === stderr) return write(2, data, parts);
      return unsupported.abort("Bun.write to a file", REASONS.missing);
    },
    sleep(delayMs: unknown): Promise<void> {
      if (typeof delayMs !== "number") return unsupported.abort("Bun.sleep with a date", REASONS.missing);
      return new Promise((resolve) => timers.setTimeout(() => resolve(), delayMs));
    },
    nanoseconds: () => system.readClock() - startedAt,
    argv: process.argv,
    env: process.env,
    main: process.argv[1],
    inspect,
  };
  return createShim("Bun", members, parts);
}

/** In Bun, `for await (const line of console)` reads the lines of stdin. */
export function extendConsole(console: object, parts: ProcessParts): void {
  Object.assign(console, {
    async *[Symbol.asyncIterator](): AsyncGenerator<string> {
      const decoder = new TextDecoder();
      let unfinishedLine = "";
      for await (const chunk of createStdinStream(parts)) {
        const lines = (unfinishedLine + decoder.decode(chunk, { stream: true })).split("\n");
        unfinishedLine = lines.pop() ?? "";
        yield* lines;
      }
    },
    write(...chunks: readonly unknown[]): number {
      let byteCount = 0;
      for (const chunk of chunks) byteCount += write(1, chunk, parts);
      return byteCount;
    },
  });
}

function createOutput(descriptor: 1 | 2, parts: ProcessParts): object {
  const name = descriptor === 1 ? "Bun.stdout" : "Bun.stderr";
  // Bun flushes a writer by itself at the end of each turn, so it needs no buffer.
  const writer = { write: (data: unknown) => write(descriptor, data, parts), flush: () => 0 };
  const members = {
    write: async (data: unknown) => writer.write(data),
    writer: () => createShim(`${name}.writer()`, writer, parts),
  };
  return createShim(name, members, parts);
}

/** Returns the number of bytes. */
function write(descriptor: 1 | 2, data: unknown, { streams, unsupported }: ProcessParts): number {
  if (typeof data !== "string" && !types.isUint8Array(data))
    return unsupported.abort("Bun to write something other than a string or bytes", REASONS.missing);
  streams.write(descriptor, data);
  return Buffer.byteLength(data);
}
