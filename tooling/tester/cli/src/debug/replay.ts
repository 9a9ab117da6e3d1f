/** Starts a program as a process, and replays a node's transcript to it in real time. */

import { type Executable, toHostOptions } from "@gossip-glomers/host/build/executable";
import { enterScratchFolders } from "@gossip-glomers/programs/scratch-folders";
import { type HostedNode, Random, SimulatedNetwork } from "@gossip-glomers/simulator";
import { ProcessHost, RunFolders, WallClock } from "@gossip-glomers/simulator/node";
import type { Nanoseconds, TraceEvent } from "@gossip-glomers/trace";
import { MockPeers } from "./mock-peers.ts";
import { type Input, type TranscriptLine, toOutput } from "./transcript.ts";

export interface ReplayOptions {
  /** Ends the replay early. */
  readonly signal: AbortSignal;
  /** Whether to keep the recorded timing of the inputs. Otherwise they are sent as fast as possible. */
  readonly isPaced?: boolean;
  /** Called before each input, which is not sent until the promise settles. */
  readonly beforeInput?: (input: Input, node: HostedNode) => Promise<void> | undefined;
  /** While this is true, nothing times out, and the node keeps running after the end of the transcript. */
  readonly isUnderDebugger?: () => boolean;
  /** Called when a node under a debugger has received its last input. */
  readonly onInputsExhausted?: () => void;
  /** Receives the node's stderr. */
  readonly log?: (line: string) => void;
}

/** Generous, because interpreters start slowly on a busy machine. */
const STARTUP_TIMEOUT_MS = 15_000;

/** How long to keep waiting for an output after its recorded time. */
const OUTPUT_GRACE_MS = 500;

/** The longest delay that `setTimeout` supports. It stands for "forever" under a debugger. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** Replays the transcript, then kills the node. Returns the mock peers, which hold the node's output. */
export async function replay(
  name: string,
  transcript: readonly TranscriptLine[],
  executable: Executable,
  {
    signal,
    isPaced = false,
    beforeInput,
    isUnderDebugger = () => false,
    onInputsExhausted,
    log = () => {},
  }: ReplayOptions,
): Promise<MockPeers> {
  const firstOutput = transcript.find(({ kind }) => kind === "output");
  const isOnSchedule = (): boolean => isPaced && !isUnderDebugger();
  // A paced replay follows the recorded timing. It waits for only two outputs: the first (to allow for
  // startup) and the last.
  const peers = new MockPeers(
    transcript,
    (output) => !isOnSchedule() || output === firstOutput || output === transcript.at(-1),
  );
  const clock = new WallClock();
  // The same instant in recorded time and in real time. Used to convert between the two clocks.
  let anchor = { recordedAt: transcript[0]?.at ?? 0, realMs: performance.now() };
  const msUntil = (at: Nanoseconds): number =>
    anchor.realMs + Math.max(0, at - anchor.recordedAt) / 1e6 - performance.now();
  let wake = (): void => {};
  let hasExited = false;
  let hasWritten = false;
  const onEvent = (event: TraceEvent): void => {
    const output = toOutput(event, name);
    if (output === null) return;
    // Startup time varies, so the clocks are aligned at the first output.
    if (!hasWritten && firstOutput !== undefined)
      anchor = { recordedAt: firstOutput.at, realMs: performance.now() };
    hasWritten = true;
    if (event.kind === "fault" && event.fault.fault === "exited") hasExited = true;
    // Outputs get times on the recording's clock, so that the two runs can be merged.
    peers.observe({ ...output, at: anchor.recordedAt + (performance.now() - anchor.realMs) * 1e6 });
    wake();
  };
  const network = new SimulatedNetwork({
    clock,
    latency: { distribution: "constant", mean: 0 },
    random: Random.fromSeed(0),
    trace: { write: onEvent },
  });
  const addresses = transcript.map((line) => (line.kind === "input" ? line.message.src : line.receiver));
  for (const peer of new Set(addresses)) if (peer !== "" && peer !== name) network.attach(peer, () => {});
  const folders = new RunFolders();
  const host = new ProcessHost({
    clock,
    ...toHostOptions(await enterScratchFolders(executable, folders)),
    folders,
  });
  const node = await host.start(name, network, {
    log: (_, line) => log(line),
    fault: (_, fault) => onEvent({ kind: "fault", at: clock.now(), node: name, fault }),
  });
  signal.addEventListener("abort", () => wake(), { once: true });
  /** Resolves at the next output, on abort, or after `ms`. */
  const waitForOutput = (ms: number): Promise<void> =>
    new Promise((resolve) => {
      const timer = setTimeout(resolve, ms);
      wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  const advance = (at: Nanoseconds): void => {
    if (!isOnSchedule()) anchor = { recordedAt: at, realMs: performance.now() };
    peers.advance();
  };
  try {
    let missedOutputs = 0;
    while (!signal.aborted && !hasExited) {
      const next = peers.next();
      if (next === null) break;
      if (next.kind === "send") {
        const earlyMs = isOnSchedule() && next.input !== transcript[0] ? msUntil(next.input.at) : 0;
        if (earlyMs > 0.5) {
          await waitForOutput(earlyMs);
          continue;
        }
        await beforeInput?.(next.input, node);
        const { src, dest, keepsKeyOrder = false } = next.input.message;
        network.send({ src, dest, body: next.body, keepsKeyOrder });
        advance(next.input.at);
        continue;
      }
      // Shorten the grace period after each missed output. Otherwise, if all of a node's outputs differ, we
      // would wait half a second for each.
      const graceMs = hasWritten ? OUTPUT_GRACE_MS / (1 + missedOutputs) : STARTUP_TIMEOUT_MS;
      const remainingMs = isUnderDebugger() ? MAX_TIMER_MS : msUntil(next.for.at) + graceMs;
      if (remainingMs > 0) {
        await waitForOutput(remainingMs);
        continue;
      }
      missedOutputs += 1;
      advance(next.for.at);
    }
    // If the recording ends with an input, wait briefly to see whether the node stays silent again.
    const quietUntil = performance.now() + OUTPUT_GRACE_MS;
    while (
      transcript.at(-1)?.kind === "input" &&
      !isUnderDebugger() &&
      !signal.aborted &&
      performance.now() < quietUntil
    )
      await waitForOutput(quietUntil - performance.now());
    if (isUnderDebugger() && !signal.aborted && !hasExited) onInputsExhausted?.();
    while (isUnderDebugger() && !signal.aborted && !hasExited) await waitForOutput(MAX_TIMER_MS);
  } finally {
    await node.kill();
    folders.remove();
  }
  return peers;
}
