/**
 * Stops a run if its nodes send messages endlessly (a *storm*). We still judge the partial run, as after a
 * user's interrupt, so that the report shows the circulating message.
 *
 * In virtual time, messages that trigger each other form a *burst*: a series of messages without a pause
 * (burst-boundaries.ts). The run is stopped once a burst contains too many repeated messages (burst.ts). A
 * request that is forwarded in a loop counts as a repeat, even if each hop changes its fields
 * (loop-tracker.ts). Such an exchange may be making progress, so it gets more time to end.
 *
 * Some repeats need different handling:
 *
 * - A correct node may repeat a request while it waits for a lock. polls.ts recognises such polling.
 * - A node may retry a request whose handler always throws. crash-loops.ts handles that.
 * - A node that resends on a timer pauses between copies, so it forms no burst. See `limitResending`.
 * - A dropped message triggers nothing, so it is never part of a burst. Otherwise, the retries that pile up
 *   during a partition could look like one.
 *
 * Real time always has pauses, so there we use circulation-experiment.ts instead of bursts. We also limit the
 * total traffic in real time, because the trace would fill the memory.
 */

import type { SimulationConfig } from "@gossip-glomers/simulator";
import {
  involvesClient,
  isService,
  type Nanoseconds,
  NS_PER_MS,
  NS_PER_SECOND,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/trace";
import { MAX_FAST_LATENCY_MS } from "../options/test-options.ts";
import { Burst, type RepeatCounts, UNCOMPARED_MESSAGES } from "./burst.ts";
import { BurstBoundaries, HOP_NS } from "./burst-boundaries.ts";
import { CrashLoops } from "./crash-loops.ts";
import { LoopTracker } from "./loop-tracker.ts";
import { isReply, printWithoutIds } from "./message-bodies.ts";
import { Polls } from "./polls.ts";
import { RepeatGate } from "./repeat-gate.ts";
import { RunMonitor } from "./run-monitor.ts";

/** With their deliveries and logs, this many messages take several hundred megabytes. */
const MAX_MESSAGES = 500_000;

/** Leaves room for flooding: sending every value to all 25 nodes costs about 600 messages per operation. */
const MAX_MESSAGES_PER_OPERATION = 1_000;

/**
 * Keeps heartbeats from counting as a storm. In a long run with few operations, heartbeats alone can exceed
 * both limits above, but they stay far below this rate.
 */
const MAX_MESSAGES_PER_SECOND = 2_000;

/**
 * This many consecutive repeats count as a storm. A possible backlog raises the limit (see
 * `#countBacklogMessages`).
 */
const MIN_REPEATS = 4_000;

/**
 * At zero latency, the network lets time pass once a node has made 1,000 round trips at one instant
 * (round-trips.ts), but not if the node also receives requests. Nodes that poll each other therefore stop the
 * clock, and no client can time out. So we treat polling as futile after this many messages per node at one
 * instant, which is twice the number that normally lets time pass.
 */
const MAX_INSTANT_POLLS_PER_NODE = 4_000;

/**
 * A loop whose bodies keep changing is stopped only once its burst has this size. Correct nodes may take
 * hundreds of turns, for example to compare hash buckets, and only waiting shows whether they finish. The
 * size bounds the CPU time that an endless loop wastes, even if its messages grow with each hop.
 */
const MAX_CHANGING_BURST = { messages: 12_000, characters: 4_000_000 };

/**
 * Catching up after a partition takes about one request per operation and node. We allow twice that, to leave
 * room for retries.
 */
const BACKLOG_PER_OPERATION_AND_NODE = 2;

/**
 * With `--jitter`, the hops of different values overlap, so new messages keep appearing in a storm. Each one
 * then cancels only this many repeats.
 */
const JITTERED_REPEATS_PER_NEW_MESSAGE = 4;

interface Network {
  readonly nodeCount: number;
  readonly latencyMs: number;
  readonly isRealTime: boolean;
  readonly hasJitter?: boolean;
}

interface Simulation extends Pick<SimulationConfig, "clock" | "network" | "nodes"> {
  readonly host?: Pick<SimulationConfig["host"], "latestPreemptions">;
}

export class StormLimit extends RunMonitor {
  readonly #nodeCount: number;
  readonly #isRealTime: boolean;
  readonly #latencyMs: number;
  #gate: RepeatGate | null = null;
  #network: Simulation["network"] | undefined;
  /** How many of the preceding repeats a new message cancels. */
  readonly #repeatsPerNewMessage: number;
  #operations = 0;
  #messages = 0;
  /** How many of `#messages` were sent on a route that was down. */
  #droppedMessages = 0;
  /** The messages between nodes, in the whole run, that are not replies. */
  #requests = 0;
  /**
   * Counts node-to-node messages that repeated an earlier message in the same burst. Covers the whole run,
   * and excludes polls.
   */
  #circulating = 0;
  #hasCheckedResending = false;
  /** Counts the repeated polls, and their replies, since the clock last advanced. */
  #pollsAtInstant = 0;
  /** Counts the messages since a looping message last had a body that was new to its burst. */
  #messagesSinceNewBody = 0;
  #lastEventAt: Nanoseconds = 0;
  readonly #burst = new Burst();
  readonly #boundaries: BurstBoundaries;
  readonly #polls = new Polls();
  readonly #loops: LoopTracker;
  readonly #crashLoops: CrashLoops;

  constructor({ nodeCount, latencyMs, isRealTime, hasJitter = false }: Network) {
    super();
    this.#isRealTime = isRealTime;
    this.#nodeCount = nodeCount;
    this.#latencyMs = latencyMs;
    this.#boundaries = new BurstBoundaries({ latencyMs, hasJitter });
    const hasOverlappingHops = hasJitter && latencyMs > MAX_FAST_LATENCY_MS;
    this.#repeatsPerNewMessage = hasOverlappingHops ? JITTERED_REPEATS_PER_NEW_MESSAGE : Infinity;
    this.#loops = new LoopTracker(nodeCount, (message) => this.#boundaries.isSenderResuming(message));
    this.#crashLoops = new CrashLoops({
      roundTrip: 2 * Math.max(HOP_NS, latencyMs * NS_PER_MS),
      roundTripShortfall: 2 * Math.max(0, HOP_NS - latencyMs * NS_PER_MS),
      getMaxRepeats: () => this.#getMaxRepeats(),
      limitSize: (reply, savedMessages) => this.#limitSize(reply, savedMessages),
    });
  }

  /** Whether the repeats so far suggest a storm that has not yet been stopped. */
  get isStormRising(): boolean {
    return this.#burst.isOverLimit || this.#circulating > (this.#messages - this.#droppedMessages) / 2;
  }

  /** Whether the circulation experiment held back messages. */
  get hasDelayedMessages(): boolean {
    return this.#gate?.hasHeldMessages === true;
  }

  /**
   * Connects to the simulation, so that this class can delay messages. Call `close` when the run has ended.
   */
  attach({ clock, network, nodes, host }: Simulation): void {
    this.#boundaries.host = host;
    this.#network = network;
    if (!this.#isRealTime) {
      this.#crashLoops.attach({ clock, network });
      return;
    }
    // Skip the circulation experiment on a slow network. Virtual time does not detect such loops either,
    // because every slow hop ends a burst.
    if (this.#latencyMs > MAX_FAST_LATENCY_MS) return;
    const gate = new RepeatGate(clock, {
      isComparing: () => this.#messages > UNCOMPARED_MESSAGES,
      getMaxRepeats: () => this.#getMaxRepeats(),
      isFaultInForce: () => this.#polls.isFaultInForce,
      hasBacklog: () => nodes.some((node) => network.hasDueMessage(node)),
      onStorm: () => this.#stopStorm(),
    });
    this.#gate = gate;
    network.gateDeliveries((message, deliver) => gate.pass(message, deliver));
  }

  close(): void {
    this.#gate?.close();
    // An endless loop must not pass just because the run ended while we were waiting for the loop to end.
    if (this.#burst.isOverLimit && this.#lastEventAt - this.#burst.lastSentAt <= HOP_NS) this.#stopBurst();
  }

  write(event: TraceEvent): void {
    this.#lastEventAt = event.at;
    if (this.#polls.isFaultInForce) this.#crashLoops.noteFault(event.at);
    if (event.kind === "op" && event.op.type === "invoke") this.#operations += 1;
    if (event.kind === "op") this.#polls.noteOperation(event);
    if (event.kind === "op" && this.#polls.isFaultInForce) this.#gate?.noteFault();
    if (!this.#isRealTime) this.#loops.record(event);
    if (event.kind !== "send" || involvesClient(event)) return;
    this.#messages += 1;
    if (!isReply(event)) this.#requests += 1;
    if (this.#isRealTime) this.#limitSize(event);
    else if (this.#network?.isRouteDown(event) === true) this.#droppedMessages += 1;
    else this.#limitRepeats(event);
  }

  /**
   * Stops a virtual-time run in which a node resends acknowledged messages. Otherwise the run would be
   * repeated in real time, only to hit the limit on total traffic there. This applies only if the run has
   * exceeded `MAX_MESSAGES_PER_OPERATION`, and is projected to exceed `MAX_MESSAGES`. Call this after each
   * message.
   *
   * @param projectRest - returns how many more messages real time would see, or null if the run stays in
   * virtual time
   * @param isResending - examines the whole trace, which is slow, so it is called at most once
   */
  limitResending(projectRest: () => number | null, isResending: () => boolean): void {
    if (this.#hasCheckedResending) return;
    if (this.#messages <= this.#operations * MAX_MESSAGES_PER_OPERATION) return;
    const rest = projectRest();
    if (rest === null || this.#messages + rest <= MAX_MESSAGES) return;
    this.#hasCheckedResending = true;
    if (isResending()) this.#stopStorm();
  }

  /**
   * Whether the latest message counts as a repeat because it is being forwarded in a loop. We tolerate a
   * single loop as long as the clock advances, because a correct token ring also circulates messages
   * constantly.
   */
  #isLooping({ at }: SendEvent): boolean {
    return this.#loops.catchUp() && (this.#loops.hasConcurrentLoops || at === this.#burst.start);
  }

  #limitSize({ at }: SendEvent, savedMessages = 0): void {
    const limit = Math.max(
      MAX_MESSAGES,
      this.#operations * MAX_MESSAGES_PER_OPERATION,
      (at / NS_PER_SECOND) * MAX_MESSAGES_PER_SECOND,
    );
    if (this.#messages + savedMessages > limit) this.#stopStorm();
  }

  #limitRepeats(event: SendEvent): void {
    const burst = this.#burst;
    if (this.#boundaries.startsNewBurst(event, burst)) this.#beginBurst(event.at);
    if (event.at > burst.lastSentAt) this.#pollsAtInstant = 0;
    burst.lastSentAt = event.at;
    burst.messages += 1;
    if (!involvesService(event)) this.#loops.noteBurstLength(burst.messages);
    const isCompared = burst.messages > UNCOMPARED_MESSAGES;
    const mayBeCrashLoop = (isCompared || this.#crashLoops.isBackingOff) && !involvesService(event);
    if (mayBeCrashLoop) this.#crashLoops.noteMessage(event);
    if (!isCompared) return;

    const maxRepeats = this.#getMaxRepeats();
    const mayReachLimit = burst.messages > maxRepeats || this.#messages > MAX_MESSAGES;
    if (!mayReachLimit && involvesService(event)) {
      burst.postponed.push(event);
      return;
    }
    for (const earlier of burst.postponed.splice(0)) this.#countRepeat(earlier);
    const isRepeatedPoll = this.#countRepeat(event, this.#isLooping(event));
    if (isRepeatedPoll) {
      this.#pollsAtInstant += 1;
      this.#limitSize(event);
    }
    if (isRepeatedPoll && mayBeCrashLoop && !isReply(event)) this.#crashLoops.noteRepeatedRequest(event);

    const repeats = Math.max(this.#countFutile(burst.repeats), this.#countFutile(burst.repeatsBetweenNodes));
    if (repeats > maxRepeats) burst.isOverLimit = true;
    if (burst.isOverLimit && !this.#mayBurstEnd()) this.#stopBurst();
  }

  /** Whether the burst still contains new bodies, and is small enough to wait for. */
  #mayBurstEnd(): boolean {
    return (
      this.#messagesSinceNewBody <= MIN_REPEATS / 2 &&
      this.#burst.messages <= MAX_CHANGING_BURST.messages &&
      this.#burst.characters <= MAX_CHANGING_BURST.characters
    );
  }

  #stopStorm(): void {
    this.stopRun({ kind: "storm", text: `stopped by a storm of ${this.#messages} messages` });
  }

  #stopBurst(): void {
    const pace = this.#burst.lastSentAt === this.#burst.start ? "at one instant" : "without a pause";
    this.stopRun({ kind: "storm", text: `stopped by a storm of ${this.#burst.messages} messages ${pace}` });
  }

  /**
   * Counts the message as a repeat if the burst already contains it. Returns whether it is a repeated poll.
   */
  #countRepeat(event: SendEvent, isLooping = false): boolean {
    const content = printWithoutIds(event);
    const fingerprint = `${event.src} ${event.dest} ${content}`;
    const isCopy = this.#burst.fingerprints.has(fingerprint);
    const isRepeat = isLooping || isCopy;
    this.#burst.characters += content.length;
    this.#messagesSinceNewBody = isLooping && !isCopy ? 0 : this.#messagesSinceNewBody + 1;
    this.#burst.fingerprints.add(fingerprint);
    const isPoll = this.#polls.noteMessage(event, content, this.#loops.isRetry(event)) && !isLooping;
    const isBetweenNodes = !involvesService(event);
    const { repeats, repeatsBetweenNodes } = this.#burst;
    for (const counts of isBetweenNodes ? [repeats, repeatsBetweenNodes] : [repeats]) {
      if (isRepeat) counts.addRepeat({ isPoll });
      else counts.cancel(this.#repeatsPerNewMessage);
    }
    if (isBetweenNodes && isRepeat && !isPoll) this.#circulating += 1;
    return isPoll && isRepeat;
  }

  /** Counts the repeats that suggest a storm. Polls count only once they have proved futile. */
  #countFutile({ all, ofPolls }: RepeatCounts): number {
    const isClockStopped = this.#pollsAtInstant > MAX_INSTANT_POLLS_PER_NODE * this.#nodeCount;
    return this.#polls.areFutile || isClockStopped ? all : all - ofPolls;
  }

  #getMaxRepeats(): number {
    return Math.max(MIN_REPEATS, this.#countBacklogMessages());
  }

  /**
   * Estimates the number of requests and replies needed to catch up after a partition. Identical messages are
   * legitimate here: a node may forward each "add 1" that its peers missed.
   */
  #countBacklogMessages(): number {
    const maxRequests = this.#operations * this.#nodeCount * BACKLOG_PER_OPERATION_AND_NODE;
    return 2 * Math.min(this.#requests, maxRequests);
  }

  #beginBurst(at: Nanoseconds): void {
    this.#burst.restart(at);
    this.#polls.beginBurst();
    this.#crashLoops.notePause();
  }
}

function involvesService({ src, dest }: SendEvent): boolean {
  return isService(src) || isService(dest);
}
