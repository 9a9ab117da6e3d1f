/** Lists the ways in which a user's code can be stuck, and provides an error message for each. */

export type StopCause =
  | { readonly kind: "step" | "run" | "workload"; readonly seconds: number }
  | { readonly kind: "memory"; readonly megabytes: number }
  | { readonly kind: "interrupted" }
  /** A step is stuck on the main thread, so only the user can stop it. */
  | { readonly kind: "blocked"; readonly seconds: number; readonly seed: number; readonly pid: number }
  /**
   * The last two causes come from instrumented code. It counts loop iterations and calls, and reports the
   * line number.
   */
  | { readonly kind: "loop"; readonly line: number; readonly iterations: number }
  | { readonly kind: "calls"; readonly line: number; readonly steps: number };

/** @param node - the node that ran last, if that is known */
export function explainStop(cause: StopCause, node = "a node"): readonly [problem: string, advice: string] {
  const loopAdvice = "In virtual time, nothing else happens until a node waits.";
  switch (cause.kind) {
    case "step":
      return [
        `${node} ran for ${cause.seconds} s of real time without waiting for a message or a timer`,
        `${loopAdvice} If it only needs longer, set GLOMERS_STEP_SECONDS.`,
      ];
    case "run":
      return [
        `The simulation did not finish within ${cause.seconds} s of real time; ${node} ran last`,
        "Use --bin, lower --rate or --time-limit, or raise GLOMERS_STEP_SECONDS, which this limit grows with.",
      ];
    case "workload":
      return [
        `A function of the workload ran for ${cause.seconds} s of real time without returning`,
        "If it only needs longer, set GLOMERS_STEP_SECONDS.",
      ];
    case "memory":
      return [
        `The nodes and the record of the run used more than ${cause.megabytes} MB of memory; ${node} ran last`,
        "Lower --rate or --time-limit. If the nodes only need more, set GLOMERS_MEMORY_MB.",
      ];
    case "interrupted":
      return [`The run was interrupted while ${node} was running without waiting`, loopAdvice];
    case "blocked":
      return [
        `no progress for ${cause.seconds} s, with seed ${cause.seed}.`,
        `To stop the process, press Ctrl-C now, or run: kill -9 ${cause.pid}`,
      ];
    case "loop": {
      const times = cause.iterations.toLocaleString("en", { notation: "compact", compactDisplay: "long" });
      return [
        "This loop does not seem to end.",
        `Line ${cause.line} ran about ${times} times without a pause. End the loop, or await a timer inside it.`,
      ];
    }
    case "calls":
      return [
        "This code does not seem to end.",
        `The code took ${cause.steps / 1e6} million steps without a pause, so the run was stopped ` +
          `in line ${cause.line}. End the loop or the recursion, or await a timer inside it.`,
      ];
  }
}
