/**
 * Stops a run if its nodes send messages endlessly (a *storm*). We still judge the partial run, as after a
 * user's interrupt, so that the report shows the circulating message.
 *
 * We limit repeated messages that trigger each other. In virtual time, these form a *burst*: a series of
 * messages without a pause. At zero latency, a burst happens at one instant. Otherwise, its messages are at
 * most one hop apart. A request that is forwarded in a loop counts as a repeat, even if each hop changes its
 * fields. Such an exchange may be making progress, so it gets more time to end (see `MAX_CHANGING_BURST`).
 *
 * Real time always has pauses, so there we use circulation-experiment.ts instead. We also limit total traffic
 * in real time, because the trace would fill the memory.
 *
 * Resending on a timer has pauses too, so it forms no burst. `limitResending` stops it before the run moves to
 * real time, where it would only reach the limit on total traffic. During a partition, so many retries may wait
 * that their timers leave no pause. But a message that the network drops triggers nothing, so it is no part of a
 * burst.
 *
 * A correct node may also repeat messages while it waits for a lock. polls.ts recognises such polling.
 * crash-loops.ts handles nodes that wait for a handler that always throws.
 */

import type { SimulationConfig } from "@gossip-glomers/simulator";
import {
  involvesClient,
  isExactRecord,
  isService,
  type Nanoseconds,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/trace";
import { DEFAULT_HOP_MS, MAX_FAST_LATENCY_MS } from "../options/test-options.ts";
import { CrashLoops } from "./crash-loops.ts";
import { LoopTracker } from "./loop-tracker.ts";
import { Polls, printWithoutIds } from "./polls.ts";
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
 * Comparing messages is slow, so it starts only when a burst exceeds this length. Few runs have such a burst.
 */
const UNCOMPARED_MESSAGES = 1_000;

/**
 * This many consecutive repeats count as a storm. A possible backlog raises the limit (see
 * `#countBacklogMessages`).
 */
const MIN_REPEATS = 4_000;

/**
 * At zero latency, the network lets time pass once a node has made 1,000 round trips at one instant
 * (round-trips.ts), but not if the node also receives requests. Nodes that poll each other therefore stop the
 * clock, and no client can time out. This many repeats per node are twice what a node needs to start the clock.
 */
const MAX_INSTANT_POLLS_PER_NODE = 4_000;

/**
 * A loop whose bodies keep changing is stopped only once its burst has this size. Correct nodes may take
 * hundreds of turns, for example to compare hash buckets, and only waiting shows whether they finish. The size
 * bounds the CPU time that an endless loop wastes, even if its messages grow with each hop.
 */
const MAX_CHANGING_BURST = { messages: 12_000, characters: 4_000_000 };

/**
 * Catching up after a partition takes about one request per operation and node. We allow twice that, to leave
 * room for retries.
 */
const BACKLOG_PER_OPERATION_AND_NODE = 2;

/**
 * `--jitter` spreads the messages of one instant over about this long. Limiting the duration, and not the gaps,
 * keeps the periodic gossip of staggered nodes from forming one endless burst.
 */
const JITTERED_INSTANT_NS: Nanoseconds = 5e6;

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

const HOP_NS: Nanoseconds = DEFAULT_HOP_MS * 1e6;

/** Counts the burst's repeats that no new message has cancelled. */
class Repeats {
  all = 0;
  ofPolls = 0;

  add(isRepeat: boolean, isPoll: boolean, repeatsPerNewMessage: number): void {
    this.all = isRepeat ? this.all + 1 : Math.max(0, this.all - repeatsPerNewMessage);
    this.ofPolls = isRepeat ? this.ofPolls + Number(isPoll) : Math.min(this.ofPolls, this.all);
  }
}

export class StormLimit extends RunMonitor {
  readonly #nodeCount: number;
  readonly #isRealTime: boolean;
  readonly #hasJitter: boolean;
  readonly #latencyMs: number;
  #gate: RepeatGate | null = null;
  #host: Simulation["host"];
  #network: Simulation["network"] | undefined;
  /** The longest gap within a burst. */
  readonly #maxGap: Nanoseconds;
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
  #lastSentAt: Nanoseconds = 0;
  #burstStart: Nanoseconds = 0;
  #messagesInBurst = 0;
  /** Counts the repeated polls, and their replies, since the clock last advanced. */
  #pollsAtInstant = 0;
  #charactersInBurst = 0;
  /** Counts the messages since a looping message last had a body that was new to its burst. */
  #messagesSinceNewBody = 0;
  /** Whether this burst has had too many repeats, and will be stopped unless it ends soon. */
  #isBurstOverLimit = false;
  #lastEventAt: Nanoseconds = 0;
  /**
   * This burst's service messages that still need checking for repeats. A correct node may make tens of
   * thousands of calls at one instant to read a long log. We therefore defer the check until a limit could be
   * reached.
   */
  #postponed: SendEvent[] = [];
  readonly #polls = new Polls();
  readonly #loops: LoopTracker;
  readonly #crashLoops: CrashLoops;
  readonly #fingerprintsInBurst = new Set<string>();
  #repeats = new Repeats();
  /**
   * Like `#repeats`, but ignores service messages. A node may write each repeated message to a service. Each
   * write looks like a new message, and would reset the count.
   */
  #repeatsBetweenNodes = new Repeats();

  constructor({ nodeCount, latencyMs, isRealTime, hasJitter = false }: Network) {
    super();
    this.#hasJitter = hasJitter;
    this.#isRealTime = isRealTime;
    this.#nodeCount = nodeCount;
    this.#latencyMs = latencyMs;
    // Allow gaps within a burst only on a fast network. On a slow one, a large cluster's periodic gossip
    // could look like a burst.
    const isFastNetwork = latencyMs > 0 && latencyMs <= MAX_FAST_LATENCY_MS;
    this.#maxGap = isFastNetwork ? HOP_NS : 0;
    const hasOverlappingHops = hasJitter && latencyMs > MAX_FAST_LATENCY_MS;
    this.#repeatsPerNewMessage = hasOverlappingHops ? JITTERED_REPEATS_PER_NEW_MESSAGE : Infinity;
    this.#loops = new LoopTracker(nodeCount, (message) => this.#isSenderResuming(message));
    this.#crashLoops = new CrashLoops({
      roundTrip: 2 * Math.max(HOP_NS, latencyMs * 1e6),
      roundTripShortfall: 2 * Math.max(0, HOP_NS - latencyMs * 1e6),
      getMaxRepeats: () => this.#getMaxRepeats(),
      limitSize: (reply, savedMessages) => this.#limitSize(reply, savedMessages),
    });
  }

  /** Whether the repeats so far suggest a storm that has not yet been stopped. */
  get isStormRising(): boolean {
    return this.#isBurstOverLimit || this.#circulating > (this.#messages - this.#droppedMessages) / 2;
  }

  /** Whether the circulation experiment held back messages. */
  get hasDelayedMessages(): boolean {
    return this.#gate?.hasHeldMessages === true;
  }

  /**
   * Connects to the simulation, so that this class can delay messages. Call `close` when the run has ended.
   */
  attach({ clock, network, nodes, host }: Simulation): void {
    this.#host = host;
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
    if (this.#isBurstOverLimit && this.#lastEventAt - this.#lastSentAt <= HOP_NS) this.#stopBurst();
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
   * Stops a virtual-time run in which a node resends acknowledged messages, if real time would stop it too. So
   * the run must have exceeded `MAX_MESSAGES_PER_OPERATION`, and be heading for `MAX_MESSAGES`. Call this after
   * each message.
   *
   * @param projectRest - returns how many more messages real time would see, or null if the run will not move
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
    return this.#loops.catchUp() && (this.#loops.hasConcurrentLoops || at === this.#burstStart);
  }

  #limitSize({ at }: SendEvent, savedMessages = 0): void {
    const limit = Math.max(
      MAX_MESSAGES,
      this.#operations * MAX_MESSAGES_PER_OPERATION,
      (at / 1e9) * MAX_MESSAGES_PER_SECOND,
    );
    if (this.#messages + savedMessages > limit) this.#stopStorm();
  }

  #limitRepeats(event: SendEvent): void {
    if (this.#followsPause(event)) this.#beginBurst(event.at);
    if (event.at > this.#lastSentAt) this.#pollsAtInstant = 0;
    this.#lastSentAt = event.at;
    this.#messagesInBurst += 1;
    if (!involvesService(event)) this.#loops.noteBurstLength(this.#messagesInBurst);
    const isCompared = this.#messagesInBurst > UNCOMPARED_MESSAGES;
    const mayBeCrashLoop = (isCompared || this.#crashLoops.isBackingOff) && !involvesService(event);
    if (mayBeCrashLoop) this.#crashLoops.noteMessage(event);
    if (!isCompared) return;

    const maxRepeats = this.#getMaxRepeats();
    const mayReachLimit = this.#messagesInBurst > maxRepeats || this.#messages > MAX_MESSAGES;
    if (!mayReachLimit && involvesService(event)) {
      this.#postponed.push(event);
      return;
    }
    for (const earlier of this.#postponed.splice(0)) this.#countRepeat(earlier);
    const isRepeatedPoll = this.#countRepeat(event, this.#isLooping(event));
    if (isRepeatedPoll) {
      this.#pollsAtInstant += 1;
      this.#limitSize(event);
    }
    if (isRepeatedPoll && mayBeCrashLoop && !isReply(event)) this.#crashLoops.noteRepeatedRequest(event);

    const repeats = Math.max(this.#countFutile(this.#repeats), this.#countFutile(this.#repeatsBetweenNodes));
    if (repeats > maxRepeats) this.#isBurstOverLimit = true;
    if (this.#isBurstOverLimit && !this.#mayBurstEnd()) this.#stopBurst();
  }

  /** Whether the burst still contains new bodies, and is small enough to wait for. */
  #mayBurstEnd(): boolean {
    return (
      this.#messagesSinceNewBody <= MIN_REPEATS / 2 &&
      this.#messagesInBurst <= MAX_CHANGING_BURST.messages &&
      this.#charactersInBurst <= MAX_CHANGING_BURST.characters
    );
  }

  #stopStorm(): void {
    this.stopRun({ kind: "storm", text: `stopped by a storm of ${this.#messages} messages` });
  }

  #stopBurst(): void {
    const pace = this.#lastSentAt === this.#burstStart ? "at one instant" : "without a pause";
    this.stopRun({ kind: "storm", text: `stopped by a storm of ${this.#messagesInBurst} messages ${pace}` });
  }

  /**
   * Counts the message as a repeat if the burst already contains it. Returns whether it is a repeated poll.
   */
  #countRepeat(event: SendEvent, isLooping = false): boolean {
    const content = printWithoutIds(event);
    const fingerprint = `${event.src} ${event.dest} ${content}`;
    const isCopy = this.#fingerprintsInBurst.has(fingerprint);
    const isRepeat = isLooping || isCopy;
    this.#charactersInBurst += content.length;
    this.#messagesSinceNewBody = isLooping && !isCopy ? 0 : this.#messagesSinceNewBody + 1;
    this.#fingerprintsInBurst.add(fingerprint);
    const isPoll = this.#polls.noteMessage(event, content, this.#loops.isRetry(event)) && !isLooping;
    this.#repeats.add(isRepeat, isPoll, this.#repeatsPerNewMessage);
    const isBetweenNodes = !involvesService(event);
    if (isBetweenNodes) this.#repeatsBetweenNodes.add(isRepeat, isPoll, this.#repeatsPerNewMessage);
    if (isBetweenNodes && isRepeat && !isPoll) this.#circulating += 1;
    return isPoll && isRepeat;
  }

  /**
   * Whether the gap before a message ends the burst. A reply may always follow a gap of up to one hop. This
   * applies even at zero latency, because round trips start to take time once a node has waited long.
   */
  #followsPause(event: SendEvent): boolean {
    if (this.#hasJitter && event.at - this.#burstStart <= JITTERED_INSTANT_NS) return false;
    const gap = event.at - this.#lastSentAt;
    return gap > this.#maxGap && (gap > HOP_NS || !isReply(event)) && !this.#followsPreemption(event);
  }

  /**
   * Whether a preemption explains the gap before a message. The simulator caused such a gap, so it must not
   * end the burst. Otherwise every preemption would interrupt a two-node loop, and we would never detect the
   * loop.
   *
   * For a request, only a preemption of its own sender counts. In a large cluster some node is always
   * preempted, so periodic gossip would otherwise look like one endless burst.
   */
  #followsPreemption(event: SendEvent): boolean {
    if (this.#maxGap === 0) return false;
    for (const [node, { from, to }] of this.#host?.latestPreemptions ?? []) {
      const coversGap = from <= this.#lastSentAt + HOP_NS && event.at <= to + HOP_NS;
      const hasSenderResumed = node === event.src && event.at >= to;
      if (coversGap && (hasSenderResumed || isReply(event))) return true;
    }
    return false;
  }

  #isSenderResuming({ src, at }: SendEvent): boolean {
    const resumedAt = this.#host?.latestPreemptions?.get(src)?.to;
    return resumedAt !== undefined && at >= resumedAt && at <= resumedAt + HOP_NS;
  }

  #countFutile({ all, ofPolls }: Repeats): number {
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
    if (this.#messagesInBurst > UNCOMPARED_MESSAGES) {
      this.#postponed = [];
      this.#fingerprintsInBurst.clear();
      this.#repeats = new Repeats();
      this.#repeatsBetweenNodes = new Repeats();
    }
    this.#polls.beginBurst();
    this.#crashLoops.notePause();
    this.#burstStart = at;
    this.#messagesInBurst = 0;
    this.#charactersInBurst = 0;
    this.#isBurstOverLimit = false;
  }
}

function involvesService({ src, dest }: SendEvent): boolean {
  return isService(src) || isService(dest);
}

function isReply({ body }: SendEvent): boolean {
  return isExactRecord(body) && typeof body.in_reply_to === "number";
}
