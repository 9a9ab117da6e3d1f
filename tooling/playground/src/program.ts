/** A program on this machine, which `glomers play --bin` runs for the page. Its code is unknown here, only when it changes. */
import type { Runs } from "./runner.ts";
import type { Outcome } from "./worker/outcome.ts";

export interface Program {
  /** As it was typed. */
  readonly name: string;
}

export const programRuns: Runs = {
  prepare: async ({ step, ...work }) => ({ ...work, row: step, rival: null, isExam: false }),
  async run(order) {
    const response = await fetch("/run", {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify(order),
    }).catch(() => null);
    if (response?.ok === true) {
      const outcome: Outcome | null = await response.json();
      return outcome;
    }
    return { headline: "glomers play has ended.", because: "Start it again in your terminal.", line: null };
  },
  // The server ends a run when the next one begins.
  cancel() {},
};

/** @returns what ends it */
export function whenProgramChanges(tell: (version: string) => void): () => void {
  const events = new EventSource("/changes");
  events.onmessage = ({ data }) => tell(String(data));
  // A run is tried, and says that the server has gone. The browser connects again by itself when it is back.
  events.onerror = () => tell("none");
  return () => events.close();
}
