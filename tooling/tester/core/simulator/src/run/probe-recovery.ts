/**
 * Ends the recovery as soon as a probe finds that the nodes have recovered.
 *
 * A probe uses separate clients, and its requests stay out of the history. It therefore cannot cause a failed
 * verdict; the final operations decide that. The drawback is that we may miss a later event in the recovery
 * period, such as a crash.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { Clock, Scheduled } from "../clock/clock.ts";
import { milliseconds } from "../vocabulary.ts";
import { type ClientContext, type OpenClient, openClient } from "./client-threads.ts";
import type { AskAll } from "./workload.ts";

const PAUSE_BETWEEN_PROBES_NS: Nanoseconds = milliseconds(250);

export class RecoveryProber {
  readonly #context: ClientContext;
  readonly #clock: Clock;
  #clients: readonly OpenClient[] = [];
  #deadline: Scheduled | null = null;
  #nextProbe: Scheduled | null = null;
  #isOver = false;

  constructor(context: ClientContext, clock: Clock) {
    this.#context = context;
    this.#clock = clock;
  }

  /** Repeats `probe` until it returns true, but not past `deadline`. Call it once. */
  wait(probe: (askAll: AskAll) => Promise<boolean>, deadline: Nanoseconds): Promise<void> {
    const clock = this.#clock;
    this.#clients = this.#context.nodes.map((node) => openClient(this.#context, node));
    return new Promise((resolve, reject) => {
      const end = (): void => {
        this.#stop();
        resolve();
      };
      const conclude = (hasRecovered: boolean): void => {
        if (hasRecovered || this.#isOver) end();
        else this.#nextProbe = clock.schedule(clock.now() + PAUSE_BETWEEN_PROBES_NS, attempt);
      };
      const attempt = (): void => void probe(this.#askAll).then(conclude, reject);
      this.#deadline = clock.schedule(deadline, end);
      attempt();
    });
  }

  /**
   * Closes the probe clients. Call this only when the run ends. A node may still be answering a probe, and
   * replying to a closed client counts as a node fault.
   */
  close(): void {
    this.#stop();
    for (const { network } of this.#clients) network.close();
  }

  /** Waits for every request even if one fails, because a client may have only one request in flight. */
  readonly #askAll: AskAll = async (ask) => {
    if (this.#isOver) return null;
    const outcomes = await Promise.allSettled(this.#clients.map(({ connection }) => ask(connection)));
    const answers = outcomes.filter((outcome) => outcome.status === "fulfilled").map(({ value }) => value);
    return answers.length === outcomes.length ? answers : null;
  };

  #stop(): void {
    this.#isOver = true;
    this.#deadline?.cancel();
    this.#nextProbe?.cancel();
  }
}
