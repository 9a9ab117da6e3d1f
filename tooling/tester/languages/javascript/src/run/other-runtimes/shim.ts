/** Code shared by the Deno and Bun shims. */
import type { ProcessParts } from "../process.ts";
import { REASONS } from "../unsupported.ts";

/** The largest chunk of stdin that Deno and Bun deliver. */
const MAX_CHUNK_BYTES = 65_536;

/** `await` and `JSON.stringify` look for these on any object. */
const PROBED_KEYS: ReadonlySet<string> = new Set(["then", "toJSON"]);

/**
 * Creates a shim that aborts the run on access to a missing member. A plain error could be caught, and the
 * program would then behave differently than on its real runtime.
 *
 * @param name - such as `Deno.stdin`
 */
export function createShim(name: string, members: object, { unsupported }: ProcessParts): object {
  function requireMember(key: string | symbol): void {
    if (typeof key === "symbol" || key in members || PROBED_KEYS.has(key)) return;
    unsupported.abort(`${name}.${key}`, REASONS.missing);
  }
  return new Proxy(members, {
    get(target, key) {
      requireMember(key);
      return Reflect.get(target, key);
    },
    has(target, key) {
      requireMember(key);
      return key in target;
    },
  });
}

/** Calls `read` in a later turn, once stdin has input. */
export function awaitInput<Result>(parts: ProcessParts, read: () => Result): Promise<Result> {
  const { loop, streams } = parts;
  return new Promise((resolve) => {
    const attempt = (): void => {
      if (streams.stdin.readableLength > 0) resolve(read());
      else streams.waitForInput(attempt);
    };
    if (streams.stdin.readableLength > 0) loop.defer(attempt);
    else streams.waitForInput(attempt);
  });
}

/**
 * Reads stdin only on demand. As with a real pipe, messages that arrive between two reads end up in one
 * chunk.
 */
export function createStdinStream(parts: ProcessParts): ReadableStream<Uint8Array> {
  const { streams } = parts;
  function readChunk() {
    const chunk = new Uint8Array(Math.min(streams.stdin.readableLength, MAX_CHUNK_BYTES));
    streams.read(chunk);
    return chunk;
  }
  return new ReadableStream({
    type: "bytes",
    pull: async (controller) => controller.enqueue(await awaitInput(parts, readChunk)),
  });
}

/**
 * Resolves in a later turn, so that other handlers can run while a write, which took effect at once, is
 * awaited.
 */
export function completeWrite({ loop }: ProcessParts, byteCount: number): Promise<number> {
  return new Promise((resolve) => loop.defer(() => resolve(byteCount)));
}
