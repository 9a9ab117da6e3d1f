/**
 * Checks each call against what the service did. The rules come from the README sections "Clients" and
 * "Timeouts and retries".
 */
import assert from "node:assert/strict";
import { isDeepStrictEqual as isEqual } from "node:util";
import type { Call, Content, History } from "./history.ts";
import type { StoreName } from "./scenario.ts";

const ABORT = 14;
const TEMPORARILY_UNAVAILABLE = 11;
const KEY_DOES_NOT_EXIST = 20;
const PRECONDITION_FAILED = 22;

/** Retries stop at most this long before the deadline. */
const MAX_CUTOFF_MS = 40;

/** Timers add and subtract fractions of a millisecond. */
const ROUNDING_MS = 1e-6;

const READ_ONLY_METHODS: readonly Call["method"][] = ["read", "readOr", "sync", "timestamp"];

export class Model {
  readonly #store: StoreName;
  readonly #history: History;

  constructor(store: StoreName, history: History) {
    this.#store = store;
    this.#history = history;
  }

  check(): void {
    for (const call of this.#history.calls) {
      this.#checkTimes(call);
      this.#checkEffects(call);
      if (call.outcome?.kind === "success") this.#checkResult(call, call.outcome.result);
      if (call.outcome?.kind === "error") this.#checkError(call, call.outcome.code, call.outcome.isDefinite);
    }
  }

  #checkTimes(call: Call): void {
    const { endedAt, deadlineAt, abortAt, sentAt, outcome } = call;
    ensure(
      outcome?.kind !== "exception",
      "a failed call rejects with an RpcError, or its signal's reason",
      call,
    );
    ensure(
      endedAt <= Math.min(deadlineAt, abortAt) + ROUNDING_MS,
      "a call ends by its deadline or abort",
      call,
    );
    ensure(
      sentAt.every((time) => time <= endedAt),
      "a call that has ended sends nothing",
      call,
    );
    const isSentOnce = call.method !== "update" && !isReadOnly(call) && !call.retry && !call.distinct;
    if (isSentOnce) ensure(sentAt.length <= 1, "only `retry` or `distinct` resends a change", call);
  }

  #checkEffects(call: Call): void {
    if (!call.retry) ensure(call.effects.length <= 1, "a call takes effect at most once", call);
    for (const { previous, stored } of call.effects) {
      ensure(isEqual(stored, call.value), "a call stores the value that it was given", call);
      // On seq-kv, a compare-and-set that leaves the value as it is amounts to a read.
      const mayBeStale = this.#store === "seq-kv" && isEqual(call.expected, call.value);
      if (call.method === "write" || this.#store === "lww-kv" || mayBeStale) continue;
      ensure(isEqual(previous, call.expected), "a compare-and-set replaces only the expected value", call);
    }
  }

  #checkResult(call: Call, result: unknown): void {
    if (call.method === "read" || call.method === "readOr") {
      const isVisible = this.#listVisible(call).some((content) => isEqual(content, result));
      ensure(isVisible, "a read is no staler than its store allows", call);
      ensure(call.method === "readOr" || result !== undefined, "a read of a missing key fails", call);
    } else if (call.method === "timestamp") {
      this.#checkTimestamp(call, Number(result));
    } else if (call.method === "createIfAbsent" && result === false) {
      ensure(call.effects.length === 0, "createIfAbsent is false only if it created nothing", call);
      const hasExisted = this.#listVisible(call).some((content) => content !== undefined);
      ensure(hasExisted, "createIfAbsent is false only if the key exists", call);
    } else if (call.method !== "sync") {
      ensure(
        call.effects.some(({ at }) => at <= call.endedAt),
        "a successful change has taken effect",
        call,
      );
      if (call.method === "update")
        ensure(isEqual(result, call.value), "an update returns the new value", call);
    }
  }

  #checkTimestamp(call: Call, timestamp: number): void {
    for (const other of this.#history.calls) {
      if (other === call || other.method !== "timestamp" || other.outcome?.kind !== "success") continue;
      const otherTimestamp = Number(other.outcome.result);
      const isInOrder =
        other.endedAt < call.startedAt ? otherTimestamp < timestamp : otherTimestamp !== timestamp;
      ensure(isInOrder, "a timestamp is unique, and greater than all earlier ones", other, call);
    }
  }

  #checkError(call: Call, code: number, isDefinite: boolean): void {
    if (isDefinite) ensure(call.effects.length === 0, "after a definite error, nothing was changed", call);
    const visible = this.#listVisible(call);
    if (code === KEY_DOES_NOT_EXIST) {
      const canReport = call.method === "read" || call.method === "cas";
      ensure(canReport && visible.includes(undefined), "error 20 means that the key is missing", call);
    } else if (code === PRECONDITION_FAILED) {
      const hasOther = visible.some((content) => content !== undefined && !isEqual(content, call.expected));
      ensure(call.method === "cas" && hasOther, "error 22 means that the key has another value", call);
    } else if (code === TEMPORARILY_UNAVAILABLE) {
      ensure(call.hasServiceFailed, "only the service refuses a call", call);
    } else {
      ensure(!isDefinite || (code === ABORT && call.method === "update"), "only an update aborts", call);
      // The client may be unable to learn the outcome if the service failed or another client changed the
      // key.
      const isInDoubt = call.hasServiceFailed || (call.distinct && this.#hasHeldThirdValue(call));
      const mayGiveUp = !isDefinite && !isReadOnly(call) && isInDoubt;
      const isOutOfTime = call.endedAt >= call.deadlineAt - MAX_CUTOFF_MS;
      ensure(mayGiveUp || isOutOfTime, "a call is retried until its deadline", call);
    }
  }

  #hasHeldThirdValue(call: Call): boolean {
    const contents = this.#listContents(call, call.startedAt);
    return contents.some((content) => !isEqual(content, call.expected) && !isEqual(content, call.value));
  }

  /** Lists the values that the store may return for the call's key. */
  #listVisible(call: Call): Content[] {
    return this.#listContents(call, this.#findFreshness(call));
  }

  /** Lists the contents that the call's key has had between `freshAt` and the call's end. */
  #listContents(call: Call, freshAt: number): Content[] {
    let contents: Content[] = [undefined];
    for (const { key, content, since } of this.#history.versions) {
      if (!isEqual(key, call.key) || since > call.endedAt) continue;
      if (since < freshAt) contents = [];
      contents.push(content);
    }
    return contents;
  }

  /** Returns the time of the oldest state that the store may show a call. */
  #findFreshness(call: Call): number {
    if (this.#store === "lin-kv") return call.startedAt;
    if (this.#store === "lww-kv") return 0;
    const earlier = this.#history.calls.slice(0, this.#history.calls.indexOf(call));
    const barrier = earlier.findLast((other) => other.nodeId === call.nodeId && isReadBarrier(other));
    return barrier?.startedAt ?? 0;
  }
}

function isReadOnly({ method }: Call): boolean {
  return READ_ONLY_METHODS.includes(method);
}

function isReadBarrier({ method, outcome }: Call): boolean {
  return method === "sync" && outcome?.kind === "success";
}

function ensure(holds: boolean, guarantee: string, ...witnesses: readonly Call[]): void {
  if (holds) return;
  assert.fail([`Violated: ${guarantee}`, ...witnesses.map((call) => JSON.stringify(call))].join("\n"));
}
