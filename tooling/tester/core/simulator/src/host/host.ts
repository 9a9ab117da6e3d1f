/** A host runs a test's nodes as child processes, as modules in this process, or as simulated processes. */
import type {
  ClockSkew,
  CrashPoint,
  LostWrite,
  Nanoseconds,
  NodeFault,
  Preemption,
  ThrownException,
} from "@gossip-glomers/trace";
import type { Envelope } from "../network/message.ts";
import type { SimulatedNetwork } from "../network/simulated-network.ts";

/** The callbacks through which a host reports on its nodes. */
export interface HostEvents {
  /** The node wrote a line to stderr. */
  log(node: string, line: string, thrown?: ThrownException): void;
  /** The node violated Maelstrom's protocol, or exited. */
  fault(node: string, fault: NodeFault): void;
  /** One of the node's goroutines was preempted. */
  preemption?(node: string, preemption: Preemption): void;
  /** The node is about to change or sync its disk, or has just done so. The callback may halt it. */
  diskCall?(node: string, when: CrashPoint["when"], call: DiskCall): void;
}

export type DiskCall = Exclude<CrashPoint["event"], "send">;

/** A running node. It stays attached to the network under its name until it is killed. */
export interface HostedNode {
  readonly name: string;
  /** Whether the node is known to use our library. If so, the library writes the node's messages. */
  readonly usesLibrary?: boolean;
  /** A suspicious property of the node's program, shown as a hint if the node fails to initialise. */
  readonly programWarning?: string;
  /** Output on stdout since the last newline, which has not been processed. Absent if there is none. */
  readonly unfinishedLine?: string | undefined;
  /** The process id, for attaching a debugger. Absent for an in-process node. */
  readonly pid?: number;
  deliver(message: Envelope): void;
  /**
   * Suspends the node and its timers, like SIGSTOP. Messages wait for `resume`. Both methods are idempotent.
   */
  pause(): void;
  resume(): void;
  /**
   * Stops the node in the middle of a step: nothing that it does from now on has any effect. `kill` follows.
   * Only a host in virtual time can do this.
   */
  halt?(): void;
  /**
   * Lets the host examine the node after a complete run. Logs and faults reported here still get recorded.
   */
  inspect?(): void;
  /**
   * Kills the node, even if it is paused, and resolves when it and all its children are gone. Its messages
   * are ignored from now on. Until the promise resolves, the host may still report its last log lines, an
   * earlier exit, and the repeat counts of its faults.
   */
  kill(): Promise<void>;
}

export interface Host {
  /** Whether any node has read its wall clock so far. Absent in real time. */
  readonly hasReadWallClock?: boolean;
  /**
   * Each node's latest thread preemption. A preemption appears here as soon as it begins, long before it
   * appears in the trace.
   */
  readonly latestPreemptions?: ReadonlyMap<string, { readonly from: Nanoseconds; readonly to: Nanoseconds }>;
  /** Starts a node and attaches it to the network. If that fails, the error says how to fix it. */
  start(node: string, network: SimulatedNetwork, events: HostEvents): Promise<HostedNode>;
  /** Makes the disk of a killed node lose writes that were not synced. Absent if the host has no such disks. */
  losePower?(node: string): readonly LostWrite[];
  /** Whether the nodes can write files that are beyond the reach of a simulated power loss. */
  readonly hasRealFiles?: boolean;
  /** Skews a node's wall clock from now on, also across restarts. Null corrects it. Absent in real time. */
  skewClock?(node: string, skew: ClockSkew | null): void;
}
