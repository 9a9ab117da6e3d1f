/**
 * Runs a program on disk through the server of `glomers play`.
 *
 * The page never sees the program's source. The workspace's `code` holds a version instead, which changes
 * whenever the program does, and so triggers a run just as an edit would.
 */
import { createStoppedRun, type RunResponse } from "@gossip-glomers/report/play";
import type { Runner } from "./runner.ts";

export interface Program {
  /** The value of `--bin`, which runs in real time, or of `--module`, which runs in virtual time. */
  readonly name: string;
  readonly kind: "bin" | "module";
}

/**
 * The first version that the server reports. The page starts with this version, so that the first report does
 * not trigger a second run.
 */
export const FIRST_PROGRAM_VERSION = "1";

export const programRunner: Runner = {
  async prepare({ step, code, options, seed }) {
    return {
      kind: "simulate",
      code,
      isStarterCode: false,
      options,
      seed,
      challengeId: step,
      baselineCode: null,
      isGrading: false,
    };
  },
  async run(request) {
    try {
      const httpResponse = await fetch("/run", {
        method: "POST",
        headers: { "Content-Type": "application/json" },
        body: JSON.stringify(request),
      });
      if (!httpResponse.ok) {
        const because = `It returned HTTP status ${httpResponse.status}.`;
        return createStoppedRun("glomers play could not run the test.", because);
      }
      const response: RunResponse | null = await httpResponse.json();
      return response;
    } catch {
      // The connection was refused, or broke off during the response.
      return createStoppedRun("glomers play is no longer running.", "Start it again in your terminal.");
    }
  },
  // The server cancels a run when the next one begins.
  cancel() {},
};

/** Calls `onVersion` whenever the program changes. Returns a function that unsubscribes. */
export function watchProgram(onVersion: (version: string) => void): () => void {
  const events = new EventSource("/changes");
  events.onmessage = ({ data }) => onVersion(String(data));
  // This triggers a run, which reports that the server is gone. The browser reconnects when it is back.
  events.onerror = () => onVersion("none");
  return () => events.close();
}
