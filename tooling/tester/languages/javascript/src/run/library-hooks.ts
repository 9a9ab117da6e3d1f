/**
 * Installs hooks that let our library report exceptions from a standalone program. The library requests
 * these hooks at startup (see `stdio/host.ts` in `protocol`).
 */
import type { Runtime } from "@gossip-glomers/protocol";
import { toExceptionLog } from "@gossip-glomers/simulator/host";
import type { ProcessParts } from "./process.ts";
import { isServer } from "./random-streams.ts";
import type { SourceLocator } from "./source-locator.ts";

const CONNECT_KEY: symbol = Symbol.for("@gossip-glomers/protocol/connectToHost");

export function installLibraryHooks(global: object, parts: ProcessParts, locator: SourceLocator): void {
  const { system, streams } = parts;
  const locateError = (thrown: unknown) => locator.locateError(thrown);
  function connect(): Partial<Runtime> | undefined {
    const logException = system.connectLibrary?.();
    if (logException === undefined) return undefined;
    return {
      // Draw random numbers one at a time. The library's default generator would consume the node's random
      // stream in kilobyte blocks.
      ...(isServer(parts) && { random: () => system.random.float() }),
      reportException: (exception) => logException(toExceptionLog(exception, locateError)),
      noteErrorReply: (body, thrown) => streams.noteSender(body, () => locateError(thrown)[0]),
    };
  }
  Object.defineProperty(global, CONNECT_KEY, { value: connect, writable: true });
}
