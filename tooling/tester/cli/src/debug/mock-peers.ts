/**
 * Mocks all of a node's peers during a replay: clients, other nodes and services.
 *
 * It sends the recorded inputs in their original order. Before each input it waits for the outputs that
 * preceded it, so that a reply never overtakes its request. A reply's `in_reply_to` is rewritten to the
 * `msg_id` that the node used this time.
 *
 * Each recorded output is paired with a replayed output. An *exact* match has the same `contentKey`, and
 * duplicates are paired in order. If there is no exact match, we use a *substitute* with the same `topicKey`,
 * such as a different reply to the same request. A substitute is assigned on first use and never changes.
 * Reading `differences` or `pairs` also assigns substitutes, so read them only after the replay.
 */
import { type ExactJson, isExactRecord, withField } from "@gossip-glomers/trace";
import type { Input, Output, TranscriptLine } from "./transcript.ts";

/** The replay's next action: send an input, or wait for an output. */
export type NextStep =
  | { readonly kind: "send"; readonly input: Input; readonly body: ExactJson }
  | { readonly kind: "wait"; readonly for: Output };

/** A recorded output that the node did not repeat exactly. */
export interface Difference {
  readonly expected: Output;
  /** The replayed output with the same `topicKey`, or null if there was none. */
  readonly actual: Output | null;
}

/** A recorded output and its counterpart in the replay. Either may be missing. */
export interface OutputPair {
  readonly original: Output | null;
  readonly replayed: Output | null;
}

export class MockPeers {
  readonly #transcript: readonly TranscriptLine[];
  readonly #isAwaited: (output: Output) => boolean;
  /** For each recorded output, the number of earlier ones with the same content. */
  readonly #ranks = new Map<Output, number>();
  /** The recorded requests, by receiver and `msg_id`. */
  readonly #requests = new Map<string, Output>();
  /** The topics of the recorded outputs. */
  readonly #topics = new Set<string>();
  /** All outputs of the replay. */
  readonly #observed: Output[] = [];
  /** Replayed outputs that exactly match a recorded output, keyed by `contentKey`. */
  readonly #sameContent = new Map<string, Output[]>();
  /**
   * Replayed outputs without an exact match, keyed by `topicKey`. Each is removed when it becomes a
   * substitute.
   */
  readonly #changedContent = new Map<string, Output[]>();
  /** Recorded outputs that were matched by topic alone, such as gossip that contains a timestamp. */
  readonly #substitutes = new Map<Output, Output>();
  #position = 0;

  /** @param isAwaited - whether to wait for an output before the next input */
  constructor(transcript: readonly TranscriptLine[], isAwaited: (output: Output) => boolean = () => true) {
    this.#transcript = transcript;
    this.#isAwaited = isAwaited;
    const counts = new Map<string, number>();
    for (const line of transcript) {
      if (line.kind === "input") continue;
      this.#topics.add(line.topicKey);
      const rank = counts.get(line.contentKey) ?? 0;
      counts.set(line.contentKey, rank + 1);
      this.#ranks.set(line, rank);
      this.#sameContent.set(line.contentKey, []);
      if (line.msgId !== undefined) this.#requests.set(`${line.receiver} ${String(line.msgId)}`, line);
    }
  }

  /** Records an output of the replayed node. */
  observe(output: Output): void {
    this.#observed.push(output);
    const bucket = this.#sameContent.get(output.contentKey) ?? this.#changedContent.get(output.topicKey);
    if (bucket === undefined) this.#changedContent.set(output.topicKey, [output]);
    else bucket.push(output);
  }

  /**
   * Returns the next action, or null at the end. The result changes only when `advance` is called or the
   * awaited output arrives.
   */
  next(): NextStep | null {
    for (; ; this.#position += 1) {
      const line = this.#transcript[this.#position];
      if (line === undefined) return null;
      if (line.kind === "output") {
        if (this.#isAwaited(line) && this.#findMatch(line) === undefined) return { kind: "wait", for: line };
        continue;
      }
      const { src, body } = line.message;
      const request = isExactRecord(body)
        ? this.#requests.get(`${src} ${String(body.in_reply_to)}`)
        : undefined;
      if (request === undefined || !isExactRecord(body)) return { kind: "send", input: line, body };
      const replayedRequest = this.#findMatch(request);
      if (replayedRequest === undefined) return { kind: "wait", for: request };
      return {
        kind: "send",
        input: line,
        body: withField(body, "in_reply_to", replayedRequest.msgId ?? null),
      };
    }
  }

  /** Moves to the next step. Call this after sending the input, or to stop waiting for an output. */
  advance(): void {
    this.#position += 1;
  }

  /** The recorded outputs that were not repeated exactly, in order. */
  get differences(): readonly Difference[] {
    return [...this.#ranks.keys()]
      .filter((output) => this.#findExact(output) === undefined)
      .map((expected) => ({ expected, actual: this.#findMatch(expected) ?? null }));
  }

  /** The replayed outputs whose `topicKey` never appears in the recording. */
  get additions(): readonly Output[] {
    return this.#observed.filter(({ topicKey }) => !this.#topics.has(topicKey));
  }

  /** Matches up the outputs of the recording and of the replay. */
  get pairs(): readonly OutputPair[] {
    const pairs: OutputPair[] = [];
    for (const original of this.#ranks.keys())
      pairs.push({ original, replayed: this.#findMatch(original) ?? null });
    const matched = new Set(pairs.map(({ replayed }) => replayed));
    for (const replayed of this.#observed)
      if (!matched.has(replayed)) pairs.push({ original: null, replayed });
    return pairs;
  }

  #findExact(recorded: Output): Output | undefined {
    return this.#sameContent.get(recorded.contentKey)?.[this.#ranks.get(recorded) ?? 0];
  }

  /**
   * Returns the replayed output that matches a recorded one. If there is no exact match, assigns the oldest
   * unmatched output with the same topic as a substitute.
   */
  #findMatch(recorded: Output): Output | undefined {
    const match = this.#findExact(recorded) ?? this.#substitutes.get(recorded);
    if (match !== undefined) return match;
    const substitute = this.#changedContent.get(recorded.topicKey)?.shift();
    if (substitute !== undefined) this.#substitutes.set(recorded, substitute);
    return substitute;
  }
}
