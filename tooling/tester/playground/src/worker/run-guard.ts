/**
 * Stops the user's code in an endless loop, or before its trace exhausts memory. The checks run inside that
 * code, because a browser has no thread that could interrupt it.
 *
 * A *step* is a call or a loop iteration. The run makes *progress* whenever it adds an event to the trace,
 * except for log lines at an unchanged simulated time. The code is *stalled* between two such events, and too
 * long a stall counts as an endless loop.
 */
import type { Check } from "@gossip-glomers/challenges";
import { explainStorm, renderFinding } from "@gossip-glomers/diagnostics";
import { explainStop } from "@gossip-glomers/engine/watchdog";
import { createStoppedRun, type LineNote, type StoppedRun } from "@gossip-glomers/report/play";
import {
  bodyField,
  involvesClient,
  MessageIndex,
  runOfEvents,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/trace";
import type { ErrorTracker } from "./error-tracker.ts";
import { createCodeErrorRun, explainMissingFeature } from "./explain-error.ts";
import type { LineTracker } from "./line-tracker.ts";
import type { SimulateRequest } from "./messages.ts";
import { chooseWording } from "./wording.ts";

/** No working node makes this many calls and loop iterations without progress. */
const MAX_STALLED_STEPS = 10_000_000;
/** Logging is slow, so code that logs would time out before it reached the limit on steps. */
const MAX_STALLED_LOG_LINES = 50_000;
/**
 * Calls get this much more than the limits above, so that a loop is stopped at its own line rather than at a
 * call in its body.
 */
const CALL_MARGIN = 1000;
/**
 * Stops code that catches its own bug and retries forever. The limit is low enough to trigger before the
 * stack overflows.
 */
const MAX_STALLED_CAUGHT_ERRORS = 500;
/**
 * More events would fill a phone's memory. An inefficient node produces about 400,000 in an official test.
 */
const MAX_EVENTS = { shortRun: 300_000, grading: 1_000_000 };
/**
 * Stops a message storm early in a short run. For comparison, flooding every value to all neighbours produces
 * about 15,000 events per second.
 */
const MAX_EVENTS_PER_SIMULATED_SECOND = 25_000;
/** No node deliberately sends this many requests that have no handler. */
const MAX_NOT_SUPPORTED_REPLIES = 2000;
const NOT_SUPPORTED = 10;
/** Shorter than the page's own timeout, so that the worker can still explain what the trace shows. */
const SHORT_RUN_TIMEOUT_MS = 15_000;
const EVENTS_PER_TIMEOUT_CHECK = 1000;

const NANOSECONDS_PER_SECOND = 1e9;

function createStall(): { steps: number; logLines: number; caughtErrors: number } {
  return { steps: 0, logLines: 0, caughtErrors: 0 };
}

export class RunGuard {
  readonly #request: SimulateRequest;
  readonly #lines: LineTracker;
  readonly #errors: ErrorTracker;
  readonly #onStop: (stopped: StoppedRun) => void;
  readonly #startedAtMs = performance.now();
  readonly #events: TraceEvent[] = [];
  #logLineCount = 0;
  #notSupportedCount = 0;
  #stopError: Error | null = null;

  /** Counts the code's steps, log lines and caught errors since the run last made progress. */
  #stall = createStall();
  #hasLooped = false;
  readonly #iterationsByLine: Uint32Array;

  /** @param onStop is called before the guard throws, because the user's code may catch the exception */
  constructor(
    request: SimulateRequest,
    lines: LineTracker,
    errors: ErrorTracker,
    onStop: (stopped: StoppedRun) => void,
  ) {
    this.#request = request;
    this.#lines = lines;
    this.#errors = errors;
    this.#onStop = onStop;
    this.#iterationsByLine = new Uint32Array(request.code.split("\n").length + 1);
  }

  countLoopIteration(line: number): void {
    const iterations = (this.#iterationsByLine[line] ?? 0) + 1;
    this.#iterationsByLine[line] = iterations;
    this.#hasLooped = true;
    this.#stall.steps += 1;
    if (!this.#isEndless(0)) return;
    const [headline, because] = explainStop({ kind: "loop", line, iterations });
    this.#stop(createStoppedRun(headline, because, line), "stopped");
  }

  /** Counts a call as a step. This catches endless async recursion, which never overflows the stack. */
  countCall(line: number): void {
    this.#stall.steps += 1;
    if (!this.#isEndless(CALL_MARGIN)) return;
    const steps = Number(this.#stall.steps.toPrecision(1));
    const [headline, because] = explainStop({ kind: "calls", line, steps });
    this.#stop(createStoppedRun(headline, because, line), "stopped");
  }

  countCaughtError(error: unknown): void {
    this.#stall.caughtErrors += 1;
    if (this.#stall.caughtErrors < MAX_STALLED_CAUGHT_ERRORS) return;
    this.#stopIfError(this.#errors.explainRetried(error));
  }

  countEvent(event: TraceEvent): void {
    // Every event shows progress, except for a log line before which no simulated time has passed.
    if (event.kind !== "log" || event.at !== this.#events.at(-1)?.at) this.#recordProgress();
    this.#events.push(event);
    if (event.kind === "log") {
      this.#logLineCount += 1;
      this.#stall.logLines += 1;
    }
    if (event.kind === "send" && !involvesClient(event) && bodyField(event, "code") === NOT_SUPPORTED) {
      this.#notSupportedCount += 1;
      if (this.#notSupportedCount >= MAX_NOT_SUPPORTED_REPLIES) this.#stopForMissingHandler(event);
    }
    if (this.#hasTimedOut()) this.#stopForTraffic("The run took too long.");
    if (this.#isStorm(event.at / NANOSECONDS_PER_SECOND))
      this.#stopForTraffic("The nodes send too many messages.");
  }

  /** Stops the run without a verdict, because the failure would say nothing about the node. */
  stopForMissingFeature(error: Error): never {
    this.#stop(explainMissingFeature(error));
  }

  #recordProgress(): void {
    this.#stall = createStall();
    if (this.#hasLooped) this.#iterationsByLine.fill(0);
    this.#hasLooped = false;
  }

  #isEndless(margin: number): boolean {
    const { steps, logLines } = this.#stall;
    // Count at most one line per step, because a single call may log a long text.
    return steps >= MAX_STALLED_STEPS + margin || Math.min(steps, logLines) >= MAX_STALLED_LOG_LINES + margin;
  }

  /**
   * Stops the run and reports the missing handler. A node that retries on every error would otherwise resend
   * the unsupported request forever.
   */
  #stopForMissingHandler(error: SendEvent): never {
    this.#stopIfError(this.#errors.stormNote);
    const request = MessageIndex.of(runOfEvents(this.#events)).requestOf(error);
    this.#stop(
      createStoppedRun(
        `${error.src} has no handler for “${request && bodyField(request, "type")}”.`,
        `${this.#notSupportedCount} requests failed with this kind of error.${this.#citeSender(request?.id)} Add a handler with node.on.`,
      ),
    );
  }

  #stopForTraffic(headline: string): never {
    // If the code caught the stop error and continued, rethrow it instead of explaining the storm again on
    // every event.
    if (this.#stopError !== null) throw this.#stopError;
    // A handler that throws makes its peers retry, so the error is the better explanation.
    this.#stopIfError(this.#errors.stormNote);
    const run = runOfEvents(this.#events);
    const messages = [...run.messages.values()];
    const [finding] = explainStorm(run);
    const story = finding && renderFinding(finding, chooseWording(this.#request)).story;
    const rootCause = story?.steps.find(({ isRootCause }) => isRootCause)?.message;
    const messageId = rootCause ?? messages.findLast((message) => !involvesClient(message))?.id;
    const simulatedSeconds = (this.#events.at(-1)?.at ?? 0) / NANOSECONDS_PER_SECOND;
    const progress = `Stopped after ${simulatedSeconds.toFixed(1)} simulated seconds and ${messages.length} messages.`;
    const because = `${story?.because ?? ""} ${progress}${this.#citeSender(messageId)}`;
    this.#stop(createStoppedRun(headline, because.trimStart()), "storm");
  }

  /**
   * Returns a sentence that cites the line that sent the message. The editor does not mark the line, because
   * the bug is usually elsewhere.
   */
  #citeSender(messageId: number | undefined): string {
    const line = messageId === undefined ? null : this.#lines.getCallingLine(messageId);
    return line === null ? "" : ` One of them came from line ${line}.`;
  }

  #isStorm(simulatedSeconds: number): boolean {
    const maxEvents = this.#request.isGrading
      ? MAX_EVENTS.grading
      : Math.min(MAX_EVENTS.shortRun, MAX_EVENTS_PER_SIMULATED_SECOND * (1 + simulatedSeconds));
    if (this.#events.length < maxEvents) return false;
    // Do not count log lines, because the simulator limits them itself. The exception is a node that has
    // thrown an error, because its log lines may be repeats of that error.
    const hasThrown = this.#stopError === null && this.#errors.stormNote !== null;
    return hasThrown || this.#events.length - this.#logLineCount >= maxEvents;
  }

  #hasTimedOut(): boolean {
    if (this.#request.isGrading || this.#events.length % EVENTS_PER_TIMEOUT_CHECK !== 0) return false;
    return performance.now() - this.#startedAtMs > SHORT_RUN_TIMEOUT_MS;
  }

  #stopIfError(note: LineNote | null): void {
    if (note !== null) this.#stop(createCodeErrorRun(note));
  }

  /**
   * @param failedCheck - null if the reason for the stop breaks no condition by itself, such as a caught
   * error
   */
  #stop(stopped: StoppedRun, failedCheck: Check | null = null): never {
    this.#stopError = new Error(stopped.headline);
    this.#onStop({ ...stopped, failedCheck });
    throw this.#stopError;
  }
}
