import type { SimulationBudget } from "@gossip-glomers/engine";
import type { RuntimeName } from "./simulated-process.ts";

/**
 * How much traffic we can simulate in about 30 s of CPU time, for each runtime. An official test takes about
 * 30 s in real time. `cli/bench/budgets.ts` measures these figures, with an error of up to about a third.
 *
 * The sizes stay below a run's 256 MB output limit, which exists because the trace is kept in memory. Python
 * and Rust also have a timer budget: each step is a process switch, so 1 ms sleeps are costly even without
 * traffic.
 */
export const BUDGETS: { readonly [language in RuntimeName]: SimulationBudget } = {
  go: { messages: 400_000, megabytes: 40 },
  javascript: { messages: 800_000, megabytes: 160 },
  python: { messages: 120_000, megabytes: 100, timersPerSecond: 13_000 },
  // Leave a margin for tokio programs. Their messages cross extra threads, and so cost more than in the
  // benchmark.
  rust: { messages: 80_000, megabytes: 60, timersPerSecond: 13_000 },
  server: { messages: 700_000, megabytes: 250 },
};
