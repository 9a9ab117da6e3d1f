/** A configurable fake of `Machine`. */
import { posix } from "node:path";
import type { CommandResult, Machine } from "../src/doctor/machine.ts";

export interface MachineSettings extends Partial<Machine> {
  /** File contents by path. Null stands for a folder. */
  readonly files?: Readonly<Record<string, string | Uint8Array | null>>;
  /** Paths of files that may be executed. */
  readonly executable?: readonly string[];
  /** The result of running each program, by path. A string is the output of a successful run. */
  readonly programs?: Readonly<Record<string, string | CommandResult | null>>;
}

/** The PATH has `/usr/bin` only. */
export function fakeMachine({
  files = {},
  executable = [],
  programs = {},
  ...overrides
}: MachineSettings = {}): Machine {
  const canRun = (path: string): boolean => executable.includes(path) || path in programs;
  return {
    env: {},
    platform: "linux",
    arch: "x64",
    nodeVersion: "20.0.0",
    directory: "/home/ada",
    temporaryDirectory: "/tmp",
    which: async (program) => {
      const path = posix.join("/usr/bin", program);
      return canRun(path) ? path : null;
    },
    run: async (path) => {
      const printed = programs[path] ?? null;
      return typeof printed === "string" ? { code: 0, text: printed } : printed;
    },
    fileKind: async (path) => {
      if (files[path] === null) return "folder";
      return path in files || canRun(path) ? "file" : "missing";
    },
    isExecutable: async (path) => canRun(path),
    mayWrite: async () => true,
    readHead: async (path, bytes) => {
      const content = files[path];
      return content === undefined || content === null ? null : Buffer.from(content).subarray(0, bytes);
    },
    freeDisk: async () => 50e9,
    memory: () => ({ total: 16e9, available: 8e9 }),
    locateMaelstrom: () => ({
      found: false,
      reason: "absent",
      what: "it is not there",
      message: "install it",
    }),
    inspect: async () => ({ problem: null, checked: true }),
    ...overrides,
  };
}
