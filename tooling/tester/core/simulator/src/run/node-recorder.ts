/** Records the logs and faults that a host reports. Judging them is left to the checkers. */

import type {
  CrashPoint,
  NodeFault,
  NodeFaultEvent,
  Preemption,
  ThrownException,
  TraceSink,
} from "@gossip-glomers/trace";
import type { Clock } from "../clock/clock.ts";
import type { DiskCall, HostEvents } from "../host/host.ts";
import { LogFiles, type WriteLogFile } from "./log-files.ts";
import { LogTrimmer } from "./log-trimmer.ts";

export type ExitFault = Extract<NodeFault, { readonly fault: "exited" }>;

type DiskWatcher = NonNullable<HostEvents["diskCall"]>;

/** Writes logs and faults to the trace, and tracks which nodes have exited. */
export class NodeRecorder implements HostEvents {
  readonly #clock: Clock;
  readonly #trace: TraceSink;
  readonly #logs: LogTrimmer;
  readonly #files: LogFiles | null;
  readonly #exits = new Map<string, ExitFault>();
  readonly #exitWatchers = new Map<string, (fault: ExitFault) => void>();
  readonly #faults: NodeFaultEvent[] = [];
  #diskWatcher: DiskWatcher | null = null;
  #isClosed = false;

  constructor(clock: Clock, trace: TraceSink, writeLogFile?: WriteLogFile) {
    this.#files = writeLogFile === undefined ? null : new LogFiles(writeLogFile);
    this.#clock = clock;
    this.#trace = trace;
    this.#logs = new LogTrimmer((node, line, thrown) => {
      const at = clock.now();
      trace.write(thrown ? { kind: "log", at, node, line, thrown } : { kind: "log", at, node, line });
    });
  }

  get faults(): readonly NodeFaultEvent[] {
    return this.#faults;
  }

  log(node: string, line: string, thrown?: ThrownException): void {
    if (this.#isClosed) return;
    const isTrimmed = this.#logs.add(node, line, thrown);
    this.#files?.add(node, line, isTrimmed);
  }

  fault(node: string, fault: NodeFault): void {
    if (this.#isClosed && !this.#countsAfterClose(node, fault)) return;
    if (fault.fault === "exited") {
      this.#logs.flush([node]);
      this.#files?.flush([node]);
    }
    const event: NodeFaultEvent = { kind: "fault", at: this.#clock.now(), node, fault };
    this.#faults.push(event);
    this.#trace.write(event);
    if (fault.fault !== "exited") return;
    this.#exits.set(node, fault);
    this.#exitWatchers.get(node)?.(fault);
  }

  preemption(node: string, preemption: Preemption): void {
    if (this.#isClosed) return;
    this.#trace.write({ kind: "preempt", at: this.#clock.now(), node, preemption });
  }

  diskCall(node: string, when: CrashPoint["when"], call: DiskCall): void {
    this.#diskWatcher?.(node, when, call);
  }

  watchDisks(watcher: DiskWatcher | null): void {
    this.#diskWatcher = watcher;
  }

  hasExited(node: string): boolean {
    return this.#exits.has(node);
  }

  /**
   * Resolves when the node exits by itself. If several callers wait for the same node, only the latest
   * promise resolves.
   */
  waitForExit(node: string): Promise<ExitFault> {
    const fault = this.#exits.get(node);
    if (fault !== undefined) return Promise.resolve(fault);
    return new Promise((resolve) => this.#exitWatchers.set(node, resolve));
  }

  /** Starts the shutdown. From now on, a node's logs and new output faults are ignored. */
  close(): void {
    this.#isClosed = true;
    this.#logs.flush();
    this.#files?.flush();
  }

  /**
   * Whether to record a fault during shutdown. We record exits, because Maelstrom also notices them during
   * shutdown (MAELSTROM.md 2.6). We also record repeat counts of earlier faults, because those counts may
   * arrive only now.
   */
  #countsAfterClose(node: string, fault: NodeFault): boolean {
    if (fault.fault === "exited") return true;
    if (fault.fault !== "repeated") return false;
    return this.#faults.some((event) => event.node === node && event.fault.fault === fault.of);
  }
}
