/**
 * Every headline that `--json` has promised, with its params. `typecheck` fails if one is gone or has changed, and
 * if a new one is missing here. This list only grows: add an id or a param, but never remove or change one.
 */
import type { HeadlinePhrase } from "../src/wording/headline.ts";

type None = Record<never, never>;
type Value = { edn: string; json?: string };
type ReadResult = string | readonly string[] | null;
type HistoryParams = { isClient?: true; server?: string; isKeyless?: true };

interface Promised {
  "all-offsets-shifted": { shift: number };
  "all-pairs-swapped": None;
  "all-polls-empty": None;
  "all-sends-got-one-offset": { count: number; offset: number };
  "anomaly-unexplained": None;
  "assumed-availability": None;
  "assumed-eventual-set": { count: number };
  "assumed-fifo-queue": None;
  "assumed-models": { models: readonly string[] };
  "assumed-total": { total: number; agreeingCount: number; readCount: number; isBeforeTransfers: boolean };
  "assumed-total-queue": None;
  "call-unsupported": { node: string; action: string };
  "case-unexplained": None;
  "challenge-unmet": { text: string };
  "collection-returned-as-value": { node: string; value: Value };
  "commit-forgotten": {
    node: string;
    key: string;
    offset: number;
    delay?: { age: number; wasListed: boolean; laterOffset: number | null };
  };
  "commit-invented": { node: string; key: string; offset: number };
  "commit-unshared": { node: string; committer: string; key: string; offset: number };
  "committed-record-never-polled": { key: string; value: string | Value };
  "consistency-model-undecided": { model: string };
  crashed: { node: string; text: string };
  "cycle-search-timeout": None;
  "cycle-too-long-to-show": None;
  "data-race": { expression: string; writeLine: string; otherLine: string; otherKind: string };
  "depends-on-start": { initialValue: Value };
  "destination-unknown": { node: string; address: string };
  "difference-excused": { field: string };
  "duplicate-append": { key: string; value: string };
  "duplicate-id": { nodes: readonly string[]; value: Value; count: number };
  "duplicate-write": { key: string; value: string };
  "echo-mismatch": { node: string | null; text: Value; echo: string | Value };
  "echo-refused": { node: string | null; text: Value };
  "ended-in-exception": { node: string; type: string };
  "envelope-invalid": { node: string };
  "error-code-missing": { node: string };
  "error-code-unknown": { node: string; excerpt: string };
  "error-logged": Promised["error-uncaught"];
  "error-uncaught": {
    nodes: readonly string[];
    text: string;
    count: number;
    frame: { file: string; line: number } | null;
  };
  "exited-silently": { node: string; status: number };
  "exited-with-message": { node: string; status: number; text: string };
  "exited-without-handler": { node: string; type: string };
  "failed-send-polled": { key: string; value: string | Value; node: string | null };
  "fell-silent": { node: string; since: number | null };
  "fields-ignored": { fields: readonly string[] };
  "final-commit-unlisted": { node: string; key: string };
  "final-polls-lack-record": { key: string; value: string | Value; node: string | null };
  "final-polls-unrecorded": { count: number };
  "final-request-unanswered": { node: string; type: string };
  "final-write-unread": { node: string; key: string; writer: string };
  "final-write-lost": { node: string; writer: string; key: string; value: string; olderValue: string };
  "final-key-empty": { node: string; key: string; writer: string };
  "final-commit-outdated": { node: string; key: string };
  "findings-unexplained": None;
  "handler-blocked": { on: string; callee: string; line: string; node: string; type: string; unit?: string };
  "ids-have-no-order": { values: readonly Value[] };
  "impossible-total": { node: string | null; total: string; min: number; max: number };
  "in-reply-to-is-string": { node: string; type: string; excerpt: string };
  "in-reply-to-missing": { node: string; type: string };
  "in-reply-to-wrong": { node: string; type: string; excerpt: string };
  "input-printed": { node: string };
  "invalid-from-either-start": { initialValue: Value };
  "invariant-broken": { name: string };
  "invariant-violated": { message: string };
  "key-always-polled-empty": { key: string };
  "key-not-linearizable": { key: string } & HistoryParams;
  "key-undecided": { key: string } & HistoryParams;
  "killed-by-signal": { node: string; signal: string };
  "last-read-failed": { node: string };
  "last-reads-undecided": None;
  "lock-cycle": { node: string; waitLines: readonly string[]; unit?: string };
  "locked-twice": { mutex: string; lockLine: string; waitLine: string; node: string; unit?: string };
  "logged-error-repeatedly": { node: string; count: number; text: string };
  "machine-too-busy": { lateness: number };
  "maelstrom-could-not-start": { program: string };
  "maelstrom-crashed": None;
  "maelstrom-crashed-on-exit": { node: string; status: string };
  "maelstrom-crashed-on-init": { node: string };
  "maelstrom-verdict-differs": { valid: string | boolean };
  "journal-incomplete": None;
  "malformed-operation": { text: string };
  "malformed-reply-in-history": {
    node: string;
    type: string;
    violation: { problem: string; field: string } | null;
  };
  "message-not-json": { node: string };
  "message-storm": { count: number };
  "messages-share-line": { node: string };
  "mixed-keys": HistoryParams & { node: string };
  "model-allows-only": {
    call: string;
    outcome:
      | { type: string; output: string | null }
      | { type: string; error: string | null }
      | { type: string };
    allowed: readonly (
      | { type: string; output: string | null }
      | { type: string; error: string | null }
      | { type: string }
    )[];
  } & { server?: string };
  "model-error": { problem: string };
  "model-forbids": {
    call: string;
    outcome:
      | { type: string; output: string | null }
      | { type: string; error: string | null }
      | { type: string };
  } & { server?: string };
  "model-search-undecided": {
    call: string;
    outcome:
      | { type: string; output: string | null }
      | { type: string; error: string | null }
      | { type: string };
  } & { server?: string };
  "models-unchecked": { models: readonly string[] };
  "models-unknown": { models: readonly string[] };
  "mutex-leaked": { mutex: string; lockLine: string; node: string; unit?: string };
  "never-replied": { node: string };
  "never-succeeded": {
    type: string;
    attemptCount: number;
    countOfAllTypes?: number;
    isBeforeFinalPhase?: boolean;
  };
  "newlines-interleaved": { node: string };
  "no-dependencies-to-check": None;
  "no-final-read": None;
  "no-key-polled": None;
  "no-nodes-separated": None;
  "no-partition-started": None;
  "no-poll-succeeded": None;
  "no-sent-record-polled": None;
  "no-times": None;
  "nothing-to-check": None;
  "offset-shared": { nodes: readonly string[]; key: string; offset: number; recordCount: number };
  "output-limit-exceeded": { node: string; amount: string; stream: string };
  "own-record-polled": { key: string; value: string | Value };
  "partitions-without-effect": { messages: number; partitions: number };
  "phantom-element": HistoryParams & { node: string; key: string; value: string };
  "power-loss-unsimulated": None;
  "queue-element-lost": { value: string };
  "queue-element-unexpected": { value: string; reason: string };
  "queue-elements-undrained": { count: number };
  "race-logged": {
    earlier: { kind: string; line: string | null };
    later: { kind: string; line: string | null };
  };
  "read-is-not-a-list": HistoryParams & { node: string; key: string; value: string };
  "reads-and-writes-linearizable": None;
  "rebalances-assumed": { count: number };
  "record-duplicated": { key: string; value: string | Value; offsetCount: number };
  "record-has-offset": { key: string; value: string | Value; offset: number };
  "record-moved": {
    key: string;
    value: string | Value;
    node: string;
    sentOffset: number;
    polledOffset: number;
  };
  "record-never-polled": { key: string; value: string | Value };
  "record-polled-again": { key: string; value: string | Value; client: string };
  "record-polled-before-send": None;
  "record-polled-only-by-failed-polls": { key: string; value: string | Value };
  "record-polled-out-of-order": {
    key: string;
    value: string | Value;
    client: string;
    previousValue: string | Value;
  };
  "record-skipped": { key: string; value: string | Value; client: string };
  "register-double-cas": {
    node: string;
    f: string;
    key: string;
    from: string | null;
    outcome:
      | { type: string; output: string | null }
      | { type: string; error: string | null }
      | { type: string };
    firstTo: string;
    secondTo: string;
  } & HistoryParams;
  "register-failed-update-applied": {
    key: string;
    operation: { f: string; found: string | null; written: string | null; node: string };
    isObserved: boolean;
  };
  "register-key-reported-missing": {
    node: string;
    key: string;
    value: string;
    isNull: boolean;
  } & HistoryParams;
  "register-matching-cas-rejected": {
    node: string;
    f: string;
    key: string;
    from: string | null;
    outcome:
      | { type: string; output: string | null }
      | { type: string; error: string | null }
      | { type: string };
    value: string;
  } & HistoryParams;
  "register-null-reads": { count: number; readCount: number; node: string };
  "register-read-got-error-22": { node: string; key: string } & HistoryParams;
  "register-reply-fits-no-order": {
    node: string;
    f: string;
    key: string;
    from: string | null;
    outcome:
      | { type: string; output: string | null }
      | { type: string; error: string | null }
      | { type: string };
  } & HistoryParams;
  "register-result-fits-no-order": {
    node: string;
    f: string;
    key: string;
    from: string | null;
    outcome:
      | { type: string; output: string | null }
      | { type: string; error: string | null }
      | { type: string };
    operation: { f: string; found: string | null; written: string | null; node: string };
  } & HistoryParams;
  "register-results-conflict": {
    node: string;
    f: string;
    key: string;
    from: string | null;
    outcome:
      | { type: string; output: string | null }
      | { type: string; error: string | null }
      | { type: string };
    count: number;
  } & HistoryParams;
  "register-stale-result": {
    node: string;
    f: string;
    key: string;
    from: string | null;
    outcome:
      | { type: string; output: string | null }
      | { type: string; error: string | null }
      | { type: string };
    operation: { f: string; found: string | null; written: string | null; node: string };
    earlier: { f: string; found: string | null; written: string | null };
  } & HistoryParams;
  "register-value-never-written": {
    node: string;
    f: string;
    key: string;
    from: string | null;
    outcome:
      | { type: string; output: string | null }
      | { type: string; error: string | null }
      | { type: string };
    operation: { f: string; found: string | null; written: string | null; node: string };
    hasFailedUpdate: boolean;
  } & HistoryParams;
  "replied-only-to-init": { node: string; type: string };
  "replied-twice": { node: string; type: string; client: string };
  "replied-with-unexpected-error": {
    node: string;
    type: string;
    error: { code: string; name: string | null; text: string | null; isAbridged: boolean };
  };
  "reply-addresses-not-swapped": { node: string; type: string };
  "reply-has-extra-field": { node: string; type: string; name: string; isUnsent?: true };
  "reply-has-wrong-type": { node: string; type: string; found: { json: string }; isUnsent?: true };
  "reply-has-wrong-value": {
    node: string;
    type: string;
    found: { json: string };
    name: string;
    isUnsent?: true;
    cause?: string;
  };
  "reply-invents-write": HistoryParams & { node: string; requested: Value; returned: Value };
  "reply-lacks-field": { node: string; type: string; name: string; isUnsent?: true; cause?: string };
  "reply-lacks-newline": { node: string; client: string };
  "reply-late": { node: string; type: string; latency: number; wasQueued?: true };
  "reply-misaddressed": { node: string; client: string; to: string };
  "reply-to-closed-client": { node: string; client: string };
  "reply-unrequested": { node: string; client: string; type: string };
  "request-skipped": { node: string; type: string; client: string; isTypeServedLater: boolean };
  "request-still-in-progress": { node: string; type: string; client: string };
  "request-timed-out": { node: string; type: string; time: number };
  "request-unanswered": { node: string; type: string; client: string };
  "random-faults-unfired": { kinds: readonly string[] };
  "run-incomplete": None;
  "run-interrupted": { text: string };
  "scripted-faults-unfired": { lines: readonly string[] };
  "send-offsets-decreased": { key: string };
  "service-request-lacks-field": { node: string; service: string; type: string; name: string };
  "service-type-unknown": { node: string; service: string; type: string };
  "source-unknown": { node: string; address: string };
  "stale-set-read": { value: string; isAcknowledged: boolean };
  "stale-total": { node: string | null; total: string; min: number; max: number };
  "standstill-storm": { count: number };
  "stdout-has-empty-line": { node: string };
  "stdout-has-text": { node: string };
  "stopped-replying": { node: string; count: number };
  "stored-verdict": None;
  "stored-verdict-without-findings": None;
  "stricter-than-maelstrom": None;
  "test-crashed": None;
  "too-few-succeeded": { failedCount: number; totalCount: number; requiredShare: number };
  "total-fell": { node: string; from: string; to: string };
  "totals-differ": { reads: readonly { node: string | null; total: string }[] };
  "transactions-polled-each-other": None;
  "transactions-violate-model": { count: number; model: string };
  "txn-aborted-read": HistoryParams & { node: string; key: string; value: string };
  "txn-cycle": { count: number };
  "txn-duplicate-element": HistoryParams & { node: string; key: string; value: string; count: number };
  "txn-future-read": HistoryParams & { node: string; key: string; value: string };
  "txn-garbage-read": HistoryParams & { node: string; key: string; value: string };
  "txn-incompatible-order": HistoryParams & {
    node: string;
    key: string;
    result: ReadResult;
    otherNode: string;
    otherResult: ReadResult;
  };
  "txn-intermediate-read": HistoryParams & { node: string; key: string; value: string; finalValue: string };
  "txn-lost-update": {
    client: string;
    otherClient: string;
    key: string;
    result: ReadResult;
  };
  "txn-never-replicated": None;
  "txn-non-repeatable-read": HistoryParams & {
    node: string;
    key: string;
    result: ReadResult;
    earlierResult: ReadResult;
  };
  "txn-own-write-missed": HistoryParams & {
    node: string;
    key: string;
    result: ReadResult;
    value: string;
  };
  "txn-read-contradicts-own-steps": HistoryParams & {
    node: string;
    key: string;
    result: ReadResult;
  };
  "txn-read-skew": HistoryParams & { node: string; key: string; missedKey: string };
  "txn-reordered-appends": HistoryParams & { node: string; key: string; first: string; second: string };
  "txn-replicas-diverge": {
    key: string;
    node: string;
    result: ReadResult;
    otherNode: string;
    otherResult: ReadResult;
  };
  "txn-reply-alters-step": HistoryParams & {
    node: string;
    requested: { f: string; key: string; value: ReadResult };
    returned: { f: string; key: string; value: ReadResult } | null;
  };
  "txn-stale-read": HistoryParams & {
    node: string;
    key: string;
    result: ReadResult;
    writer: string;
    value: string;
  };
  "txn-write-skew": { client: string; otherClient: string; key: string; otherKey: string };
  "type-never-answered": { request: string; answered: string };
  "type-rejected": { type: string; code: number; count: number; total: number; node?: string };
  "unexpected-value": { node: string | null; value: Value; reason: string };
  "unsent-record-polled": { key: string; value: string | Value; node: string | null };
  "value-missing": {
    nodes: readonly string[];
    nodeCount: number;
    value: string;
    absence: string;
    isAcknowledged: boolean;
  };
  "value-missing-from-history": { value: string; isAcknowledged: boolean };
  "value-vanished": { node: string; value: Value };
  "values-never-read": { count: number };
  "verdict-by-definition-differs": { valid: string | boolean };
  "wrong-total": { nodes: readonly string[]; readCount: number; total: string; min: number; max: number };
}

type Current = { [Phrase in HeadlinePhrase as Phrase["id"]]: NonNullable<Phrase["params"]> };

/** Assignability alone would overlook the loss of an optional param, and a param that nobody has listed. */
type IsKept<Now, Then> = [Now, keyof Now, keyof Then] extends [Then, keyof Then, keyof Now] ? true : false;

type ChangedId = {
  [Id in keyof Promised & keyof Current]: IsKept<Current[Id], Promised[Id]> extends true ? never : Id;
}[keyof Promised & keyof Current];

/** The compiler's error names an id that does not belong here. */
type ExpectNone<Id extends never> = Id;

export type RemovedHeadlines = ExpectNone<Exclude<keyof Promised, keyof Current>>;
export type UnlistedHeadlines = ExpectNone<Exclude<keyof Current, keyof Promised>>;
export type ChangedHeadlines = ExpectNone<ChangedId>;
