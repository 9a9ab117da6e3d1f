/**
 * Detects when a server uses real I/O, such as a file, a socket or `crypto.subtle`. Servers use Node's real
 * built-in modules, and the virtual clock does not wait for those. The I/O then completes seconds late in
 * virtual time, so a correct node seems to ignore its clients.
 *
 * A call counts only if it has a callback, because synchronous calls such as `scryptSync` create the same
 * resources, and so does a socket that only listens.
 */
import { AsyncResource, asyncWrapProviders, createHook } from "node:async_hooks";
import { stat } from "node:fs";
import type { RealTimeNeed } from "@gossip-glomers/engine";
import { toUserPath } from "@gossip-glomers/host/files/read-sources";
import type { RealIoWatch } from "@gossip-glomers/host/loaded-program";
import { realTimers } from "@gossip-glomers/host/real-timers";
import { parseFileAndLine } from "@gossip-glomers/trace";
import { captureCallSites, SourceLocator } from "../run/source-locator.ts";
import type { ServerProgram } from "./program.ts";

/** All other resource types are native. We cannot list those, because each addon names its own. */
const SCHEDULING_TYPES = /^(PROMISE|Immediate|Timeout|TickObject)$/;

/** A run can end before its first I/O completes, so we wait this long for a callback. */
const CALLBACK_TIMEOUT_MS = 1000;

const moduleLoads = new Set<Promise<unknown>>();

/** Ignores I/O until a node's module has loaded, because virtual time stands still for a top-level `await`. */
export function ignoreRealIoDuring(load: Promise<unknown>): void {
  moduleLoads.add(load);
  void Promise.allSettled([load]).then(() => moduleLoads.delete(load));
}

/** Use this only when replaying a failure, because an async hook slows every promise in the thread. */
export function watchRealIo({ modules, root }: ServerProgram, onFound: () => void): RealIoWatch {
  // Forget the loads that an earlier run left unfinished.
  moduleLoads.clear();
  const locator = new SourceLocator(modules);
  const pendingCalls = new Map<number, string>();
  const unfinished = new Map<number, object>();
  let need: RealTimeNeed | undefined;
  let endWait: (() => void) | undefined;
  function countCall(id: number): void {
    const call = pendingCalls.get(id);
    if (call === undefined || need !== undefined) return;
    need = { cause: "lack", reason: `A node uses real I/O (${call}), which virtual time does not wait for.` };
    endWait?.();
    onFound();
  }
  const hook = createHook({
    init(id, type, _trigger, resource) {
      const hasRunEnded = endWait !== undefined;
      if (hasRunEnded || SCHEDULING_TYPES.test(type) || resource instanceof AsyncResource) return;
      pendingCalls.set(id, describeCall(type, locator, root.directory));
      unfinished.set(id, resource);
    },
    before(id) {
      unfinished.delete(id);
      if (moduleLoads.size === 0) countCall(id);
    },
  }).enable();
  return {
    async stop() {
      // Node keeps the callback of a `crypto` job in `ondone`. Such a job may outlast any wait.
      for (const [id, resource] of unfinished) if ("ondone" in resource) countCall(id);
      if (need === undefined && pendingCalls.size > 0) {
        await new Promise<void>((resolve) => {
          endWait = resolve;
          // Queue behind the node's calls, because earlier runs may have filled Node's thread pool.
          stat(".", () => realTimers.setTimeout(resolve, CALLBACK_TIMEOUT_MS));
        });
      }
      hook.disable();
    },
    getNeed: () => need,
  };
}

/** Names the innermost call into Node or an addon, and the user's nearest line, or else the package's. */
function describeCall(type: string, locator: SourceLocator, directory: string): string {
  const sites = captureCallSites();
  const isInNode = sites.map((site) => site.getFileName()?.startsWith("node:") ?? true);
  const index = isInNode.indexOf(false, isInNode.indexOf(true));
  const site = sites[index];
  const caller = site && parseFileAndLine(`${site.getFileName()}:${site.getLineNumber()}`);
  if (!caller) return type;
  // An addon has no stack frame, but names its resource after the operation.
  const name = type in asyncWrapProviders ? (sites[index - 1]?.getFunctionName() ?? type) : type;
  const [own] = locator.listOwnLines();
  return `${name}, from ${own?.file ?? toUserPath(caller.file, directory)}:${(own ?? caller).line}`;
}
