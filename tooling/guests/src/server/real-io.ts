/**
 * Detects when a server uses real I/O, such as a file, a socket or `crypto.subtle`. Servers use Node's real
 * built-in modules, and the virtual clock does not wait for those. The I/O then completes seconds late in
 * virtual time, so a correct node seems to ignore its clients.
 */
import { asyncWrapProviders, createHook } from "node:async_hooks";
import type { RealTimeNeed } from "@gossip-glomers/engine";

export interface RealIoWatch {
  /** Call this once the nodes are ready, because loading their packages reads files. */
  start(): void;
  /** Stops watching. If a node started real I/O, returns the reason to move to real time. */
  stop(): RealTimeNeed | undefined;
}

/** Use this only when replaying a failure, because an async hook slows every promise in the thread. */
export function watchRealIo(onFound: () => void): RealIoWatch {
  let need: RealTimeNeed | undefined;
  const hook = createHook({
    init(_id, type) {
      // `asyncWrapProviders` lists the resource types that Node implements natively. It does not include
      // timers.
      if (need !== undefined || type === "PROMISE" || !(type in asyncWrapProviders)) return;
      need = {
        cause: "lack",
        reason: `A node uses real I/O (${type}), which virtual time does not wait for.`,
      };
      onFound();
    },
  });
  return {
    start: () => void hook.enable(),
    stop() {
      hook.disable();
      return need;
    },
  };
}
