import type { SimulationBudget } from "@gossip-glomers/engine";
import type { GuestLanguage } from "./guest.ts";

/**
 * For each kind of guest, the traffic that costs about 30 s of CPU time in virtual time. That is how long an official
 * run takes in real time. The workbench's `bench/budgets.ts` measures these, to within about a third. The megabytes
 * also stay below the 256 that a run may print, because its trace is kept in memory. A step of Python or Rust is a
 * switch between processes, so a node that sleeps for a millisecond at a time is costly without any traffic.
 */
export const BUDGETS: { readonly [language in GuestLanguage]: SimulationBudget } = {
  go: { messages: 400_000, megabytes: 40 },
  javascript: { messages: 800_000, megabytes: 160 },
  python: { messages: 120_000, megabytes: 100, timersPerSecond: 13_000 },
  // With tokio, each message passes through further threads, and costs more than the benchmark's do.
  rust: { messages: 80_000, megabytes: 60, timersPerSecond: 13_000 },
  server: { messages: 700_000, megabytes: 250 },
};
