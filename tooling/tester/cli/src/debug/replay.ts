/** Starts a program as a process, and replays a node's transcript to it in real time. */

import { type Executable, toHostOptions } from "@gossip-glomers/host/build/executable";
import { enterScratchFolders } from "@gossip-glomers/programs/scratch-folders";
import { type HostedNode, Random, SimulatedNetwork } from "@gossip-glomers/simulator";
import { ProcessHost, RunFolders, WallClock } from "@gossip-glomers/simulator/node";
import { type Nanoseconds, NS_PER_MS, type TraceEvent } from "@gossip-glomers/trace";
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

/** An input that is due within this time is sent at once, because timers cannot wait so briefly. */
const SEND_TOLERANCE_MS = 0.5;

/** Replays the transcript, then kills the node. Returns the mock peers, which hold the node's output. */
export async function replay(
  name: string,
  transcript: readonly TranscriptLine[],
  executable: Executable,
  options: ReplayOptions,
): Promise<MockPeers> {
  const replayer = new Replayer(name, transcript, options);
  const clock = new WallClock();
  const network = new SimulatedNetwork({
    clock,
    latency: { distribution: "constant", mean: 0 },
    random: Random.fromSeed(0),
    trace: { write: (event) => replayer.observe(event) },
  });
  const addresses = transcript.map((line) => (line.kind === "input" ? line.message.src : line.receiver));
  for (const peer of new Set(addresses)) {
    if (peer !== "" && peer !== name) network.attach(peer, () => {});
  }
  const folders = new RunFolders();
  const hostOptions = toHostOptions(await enterScratchFolders(executable, folders));
  const host = new ProcessHost({ clock, ...hostOptions, folders });
  const node = await host.start(name, network, {
    log: (_, line) => options.log?.(line),
    fault: (_, fault) => replayer.observe({ kind: "fault", at: clock.now(), node: name, fault }),
  });
  try {
    await replayer.sendInputs(node, network);
    await replayer.waitAfterLastInput();
  } finally {
    await node.kill();
    folders.remove();
  }
  return replayer.peers;
}

/** Decides when to send each input, and how long to wait for each output. */
class Replayer {
  readonly peers: MockPeers;
  readonly #name: string;
  readonly #transcript: readonly TranscriptLine[];
  readonly #options: ReplayOptions;
  readonly #firstOutput: TranscriptLine | undefined;
  /** The same instant in recorded time and in real time. Used to convert between the two clocks. */
  #anchor: { readonly recordedAt: Nanoseconds; readonly realMs: number };
  #hasWritten = false;
  #hasExited = false;
  /** Ends the current call to `#waitForOutput`. */
  #wake = (): void => {};

  constructor(name: string, transcript: readonly TranscriptLine[], options: ReplayOptions) {
    this.#name = name;
    this.#transcript = transcript;
    this.#options = options;
    this.#firstOutput = transcript.find(({ kind }) => kind === "output");
    // A paced replay follows the recorded timing. It waits for only two outputs: the first (to allow for
    // startup) and the last.
    this.peers = new MockPeers(
      transcript,
      (output) => !this.#isPaced || output === this.#firstOutput || output === transcript.at(-1),
    );
    this.#anchor = { recordedAt: transcript[0]?.at ?? 0, realMs: performance.now() };
    options.signal.addEventListener("abort", () => this.#wake(), { once: true });
  }

  /** Passes the event to the mock peers, if it is an output of the node. */
  observe(event: TraceEvent): void {
    const output = toOutput(event, this.#name);
    if (output === null) return;
    // Startup time varies, so align the clocks at the first output.
    if (!this.#hasWritten && this.#firstOutput !== undefined) this.#alignClocks(this.#firstOutput.at);
    this.#hasWritten = true;
    if (event.kind === "fault" && event.fault.fault === "exited") this.#hasExited = true;
    // Convert the output's time to the recorded clock, so that the two runs can be merged.
    const at = this.#anchor.recordedAt + (performance.now() - this.#anchor.realMs) * NS_PER_MS;
    this.peers.observe({ ...output, at });
    this.#wake();
  }

  /** Sends all inputs, unless the node exits or the replay is aborted first. */
  async sendInputs(node: HostedNode, network: SimulatedNetwork): Promise<void> {
    let missedOutputs = 0;
    while (this.#isRunning) {
      const next = this.peers.next();
      if (next === null) return;
      if (next.kind === "send") {
        const isScheduled = this.#isPaced && next.input !== this.#transcript[0];
        const earlyMs = isScheduled ? this.#measureMsUntil(next.input.at) : 0;
        if (earlyMs > SEND_TOLERANCE_MS) {
          await this.#waitForOutput(earlyMs);
          continue;
        }
        await this.#options.beforeInput?.(next.input, node);
        const { src, dest, keepsKeyOrder = false } = next.input.message;
        network.send({ src, dest, body: next.body, keepsKeyOrder });
        this.#advance(next.input.at);
        continue;
      }
      // Shorten the grace period after each missed output. Otherwise, if all of a node's outputs differ, we
      // would wait half a second for each.
      const graceMs = this.#hasWritten ? OUTPUT_GRACE_MS / (1 + missedOutputs) : STARTUP_TIMEOUT_MS;
      const remainingMs = this.#isUnderDebugger ? MAX_TIMER_MS : this.#measureMsUntil(next.for.at) + graceMs;
      if (remainingMs > 0) {
        await this.#waitForOutput(remainingMs);
        continue;
      }
      missedOutputs += 1;
      this.#advance(next.for.at);
    }
  }

  /** Keeps the node running for as long as it may still write something of interest, or is being debugged. */
  async waitAfterLastInput(): Promise<void> {
    const { signal, onInputsExhausted } = this.#options;
    // If the transcript ends with an input, wait briefly to see whether the node stays silent again.
    if (this.#transcript.at(-1)?.kind === "input") {
      const deadlineMs = performance.now() + OUTPUT_GRACE_MS;
      while (!this.#isUnderDebugger && !signal.aborted && performance.now() < deadlineMs)
        await this.#waitForOutput(deadlineMs - performance.now());
    }
    if (this.#isUnderDebugger && this.#isRunning) onInputsExhausted?.();
    while (this.#isUnderDebugger && this.#isRunning) await this.#waitForOutput(MAX_TIMER_MS);
  }

  get #isRunning(): boolean {
    return !this.#options.signal.aborted && !this.#hasExited;
  }

  get #isUnderDebugger(): boolean {
    return this.#options.isUnderDebugger?.() === true;
  }

  /** Whether to follow the recorded timing. A debugger makes that impossible. */
  get #isPaced(): boolean {
    return this.#options.isPaced === true && !this.#isUnderDebugger;
  }

  #advance(recordedAt: Nanoseconds): void {
    if (!this.#isPaced) this.#alignClocks(recordedAt);
    this.peers.advance();
  }

  #alignClocks(recordedAt: Nanoseconds): void {
    this.#anchor = { recordedAt, realMs: performance.now() };
  }

  #measureMsUntil(recordedAt: Nanoseconds): number {
    const dueMs = this.#anchor.realMs + Math.max(0, recordedAt - this.#anchor.recordedAt) / NS_PER_MS;
    return dueMs - performance.now();
  }

  /** Resolves at the next output, on abort, or after `ms`. */
  #waitForOutput(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}
