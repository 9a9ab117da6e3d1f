/**
 * Gives the realm of an ended process to a later process of the same program.
 *
 * V8 shares no optimized code between realms, and a sweep starts thousands of short processes. In new realms, they
 * would spend most of their time in the interpreter and the compiler.
 *
 * Reuse must not be observable. A realm serves one process at a time, which evaluates the program's modules again,
 * except for the stateless modules of our launcher. If a process has changed a built-in object or a class or export of
 * those modules, its realm is discarded.
 */
import { getHeapStatistics } from "node:v8";
import { resourceLimits } from "node:worker_threads";
import { realTimers } from "@gossip-glomers/host/real-timers";
import type { AbsentApis } from "./absent-apis.ts";
import { type LoaderHost, ModuleLoader, type ModuleScript } from "./module-loader.ts";
import type { ProcessParts } from "./process.ts";
import { Realm } from "./realm.ts";

/** These APIs can call a process's code after the process has ended. That code would use its successor's globals. */
const OUTLIVES_PROCESS = /\b(FinalizationRegistry|diagnostics_channel)\b/;

/** A kept realm retains data of its ended processes, which counts towards the nodes' memory limit. */
const MAX_MEMORY_SHARE = 1 / 4;

export interface LoadedRealm {
  readonly realm: Realm;
  readonly loader: ModuleLoader;
}

export class RealmPool {
  readonly #scripts: readonly ModuleScript[];
  readonly #absentApis: AbsentApis;
  /** A stack, so that the processes use as few realms as possible. */
  readonly #idle: LoadedRealm[] = [];
  #mayReuse: boolean;
  /** Realms get no snapshot until a process has ended, so that a single run without restarts pays nothing. */
  #hasProcessEnded = false;

  constructor(scripts: readonly ModuleScript[], absentApis: AbsentApis) {
    this.#scripts = scripts;
    this.#absentApis = absentApis;
    this.#mayReuse = !scripts.some(({ module }) => OUTLIVES_PROCESS.test(module.code));
  }

  /** @param prepare - installs the globals of the process, and returns the host for its modules */
  acquire(parts: ProcessParts, prepare: (realm: Realm) => LoaderHost): LoadedRealm {
    const idle = this.#idle.pop();
    if (idle?.realm.tryToReuse(parts)) {
      idle.loader.reset(prepare(idle.realm));
      return idle;
    }
    // The program will probably change its other realms too, so further snapshots would be wasted.
    if (idle !== undefined) this.#mayReuse = false;
    const realm = new Realm(parts, this.#absentApis, this.#mayReuse && this.#hasProcessEnded);
    return { realm, loader: new ModuleLoader(this.#scripts, prepare(realm)) };
  }

  release(loaded: LoadedRealm): void {
    this.#hasProcessEnded = true;
    loaded.realm.closeChannel();
    if (!loaded.realm.isReusable) return;
    if (isMemoryScarce()) {
      this.#idle.length = 0;
      return;
    }
    // Wait for the process's remaining microtasks, which still use the realm.
    realTimers.setImmediate(() => this.#idle.push(loaded));
  }
}

function isMemoryScarce(): boolean {
  const heap = getHeapStatistics();
  const usedMegabytes = (heap.used_heap_size + heap.external_memory) / 2 ** 20;
  return (
    usedMegabytes > MAX_MEMORY_SHARE * (resourceLimits.maxOldGenerationSizeMb ?? Number.POSITIVE_INFINITY)
  );
}
