/**
 * Replays a node without a debugger, to check that it makes its mistake again. Timing, randomness or thread
 * scheduling may prevent that, and a debugger would then show a node that behaves correctly.
 */

import { statSync } from "node:fs";
import { join } from "node:path";
import type { CheckedRun } from "@gossip-glomers/engine/stored";
import type { Executable } from "@gossip-glomers/host/build/executable";
import type { Context } from "../terminal/context.ts";
import type { MockPeers } from "./mock-peers.ts";
import { type Reproduction, recheckReplay } from "./recheck.ts";
import { replay } from "./replay.ts";
import { extendTranscript, type ReplayTarget } from "./replay-target.ts";

/** A race between threads usually recurs within this many tries. */
const MAX_TRIES = 6;

/** No further try starts after this time. */
const RETRY_BUDGET_MS = 30_000;

export interface ReproductionAttempt {
  /** The mock peers from the replay that reproduced the mistake. Falls back to the first replay's peers. */
  readonly peers: MockPeers;
  readonly tries: number;
  /** Null if the node did not repeat its mistake. */
  readonly reproduction: Reproduction | null;
}

/** Replays at full speed, and then at the recorded pace until the mistake recurs or a limit is reached. */
export async function reproduceMistake(
  target: ReplayTarget,
  checked: CheckedRun,
  program: Executable,
  { output, interruption: { signal } }: Context,
): Promise<ReproductionAttempt> {
  const transcript = extendTranscript(target, checked.run.events);
  const start = performance.now();
  const tryReplay = async (isPaced: boolean): Promise<Omit<ReproductionAttempt, "tries">> => {
    const peers = await replay(target.node, transcript, program, { signal, isPaced });
    const reproduction = signal.aborted ? null : await recheckReplay(target, checked, transcript, peers);
    return { peers, reproduction };
  };

  // Skip the fast replay if the program has changed since the run. The user may have added retransmission,
  // and a fast replay would end before the node retransmits.
  const first = await tryReplay(wasModifiedAfterRun(program.file, checked.directory));
  let tries = 1;
  if (first.reproduction !== null) return { ...first, tries };

  while (!signal.aborted && tries < MAX_TRIES && performance.now() - start < RETRY_BUDGET_MS) {
    if (tries === 1) {
      const seconds = Math.ceil(((transcript.at(-1)?.at ?? 0) - (transcript[0]?.at ?? 0)) / 1e9);
      output.printError(
        `${target.node} behaves differently in a fast replay. Trying again at the pace of the run, which takes ${seconds} s.`,
      );
    }
    // The mistake may depend on the clock or on the node's timers.
    const paced = await tryReplay(true);
    tries += 1;
    if (paced.reproduction !== null) return { ...paced, tries };
  }
  return { ...first, tries };
}

function wasModifiedAfterRun(program: string, runFolder: string): boolean {
  const results = statSync(join(runFolder, "results.edn"), { throwIfNoEntry: false });
  return results !== undefined && statSync(program).mtimeMs > results.mtimeMs;
}
