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
  /** The challenge that the command named or guessed, if any. */
  readonly challengeId: string | null;
  /** How the user starts `glomers`, such as `./glomers`. */
  readonly cliName: string;
}

/** The page starts with this version, so that the server's first event does not trigger a second run. */
export const FIRST_PROGRAM_VERSION = "1";

/** Aborting the request makes the server cancel its run. */
let latestRequest = new AbortController();

export const programRunner: Runner = {
  async prepare({ step, code, options, seed }) {
    return {
      kind: "simulate",
      code,
      isStarterCode: false,
      options,
      seed,
      challengeId: step,
      baseline: null,
      isGrading: false,
    };
  },
  async run(request) {
    latestRequest.abort();
    latestRequest = new AbortController();
    const { signal } = latestRequest;
    try {
      const httpResponse = await fetch("/run", {
        method: "POST",
        headers: { "Content-Type": "application/json" },
        body: JSON.stringify(request),
        signal,
      });
      if (!httpResponse.ok) {
        const because = `It returned HTTP status ${httpResponse.status}.`;
        return createStoppedRun("glomers play could not run the test.", because);
      }
      const response: RunResponse | null = await httpResponse.json();
      return response;
    } catch {
      if (signal.aborted) return null;
      // The connection was refused, or broke off during the response.
      return createStoppedRun("glomers play is no longer running.", "Start it again in your terminal.");
    }
  },
  cancel: () => latestRequest.abort(),
};

/** Calls `onVersion` whenever the program changes. Returns a function that unsubscribes. */
export function watchProgram(onVersion: (version: string) => void): () => void {
  const events = new EventSource("/changes");
  // Count the events here, because the server's numbers start again after a reconnection.
  let eventCount = 0;
  events.onmessage = () => {
    eventCount += 1;
    onVersion(String(eventCount));
  };
  // This triggers a run, which reports that the server is gone. The browser reconnects when it is back.
  events.onerror = () => onVersion("none");
  return () => events.close();
}
