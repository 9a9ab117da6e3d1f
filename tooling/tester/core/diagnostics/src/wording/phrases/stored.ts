/** Phrases for stored runs. They describe how a run ended, and what the engine had to assume. */

import type { Nanoseconds, UnquotedLine } from "@gossip-glomers/trace";
import { joinWithAnd, pluralize } from "../english.ts";
import { formatExitStatus } from "../exit-status.ts";
import type { HistoryValue, Renderer } from "../params.ts";
import { formatTime } from "../time.ts";

interface InitialValue {
  readonly initialValue: HistoryValue;
}

interface InferredTotal {
  readonly total: number;
  readonly agreeingCount: number;
  readonly readCount: number;
  readonly isBeforeTransfers: boolean;
}

const UNQUOTED_LINES: Readonly<Record<UnquotedLine, string>> = {
  body: "Maelstrom's log does not quote the line with this message.",
  "no-object":
    "Maelstrom's log does not quote the line, which began with a number, a string, a boolean or a list.",
  empty: "Maelstrom's log does not quote the line, which was empty, or had only {}, [] or null.",
  envelope: "For its fields, see jepsen.log.",
  unknown: "Maelstrom failed on its next line, and stopped reading it. For details, see jepsen.log.",
};

export const STORED_RUN_WORDING = {
  "run-incomplete": "The run is incomplete.",
  "no-results-file": "There is no results.edn, so it was killed or is still in progress.",
  "maelstrom-stored-no-results":
    "There is no results.edn. Maelstrom writes none if it aborts a run, for example because a node exited.",
  /** `text` is the `:interrupted` field of results.edn. */
  "run-interrupted": (p: { text: string }): string => `The run was ${p.text}, so there is no verdict.`,
  "report-covers-part": "This report covers what happened until then.",
  "test-crashed": "The test crashed, so there is no verdict.",
  "test-crash-reason": (p: { text: string }): string => `${p.text}.`,

  // Setup failures, in our runs or Maelstrom's
  "advice-run-until-killed": "A node must run until it is killed.",
  "advice-working-directory":
    "If the missing file has a relative path, note that nodes run in the temporary directory.",
  "exited-before-setup-message": (p: { node: string; type: string }): string =>
    `${p.node} had not received its ${p.type} message yet.`,
  "no-line-on-stdout":
    "No complete line arrived from its stdout. Buffered output is not sent, so end each message with a newline, and flush stdout.",
  "replied-after-timeout": "Its reply arrived after the client had timed out.",
  "advice-reply-to-setup": (p: { type: string; msgId: number }): string =>
    `Reply to ${p.type} with exactly {"type":"${p.type}_ok","in_reply_to":${p.msgId}} in the body, on one line of stdout, and flush it.`,
  "advice-setup-reply-type": (p: { type: string }): string =>
    `The test can start only after a reply of the type ${p.type}_ok.`,

  // The next two phrases must not name Maelstrom, because they also apply to other Jepsen tests.
  "maelstrom-crashed": "The test crashed before it reached a verdict.",
  "advice-see-jepsen-log": (p: { text: string }): string =>
    `${p.text}; for details, see the end of jepsen.log.`,
  "maelstrom-crashed-on-exit": (p: { node: string; status: string }): string =>
    `Maelstrom crashed before it reached a verdict, because ${p.node} exited with ${formatExitStatus(p.status)}.`,
  "maelstrom-crashed-on-init": (p: { node: string }): string =>
    `Maelstrom crashed before it reached a verdict, because ${p.node} did not reply to init within 10 s.`,
  "maelstrom-could-not-start": (p: { program: string }): string =>
    `Maelstrom crashed before it reached a verdict, because it could not start ${p.program}.`,
  "advice-make-executable":
    "If that is a file, make it executable with chmod +x. If it is a folder, pass the program inside it to --bin.",
  "advice-correct-bin-path":
    "Either that file does not exist, or the interpreter in its #! line does not. Check the path in --bin. A compiled program must be built first.",
  "advice-run-doctor": "To find out why, run `glomers maelstrom doctor --bin FILE`.",
  "advice-add-shebang":
    "A shell ran the program, because its first line names no interpreter. Begin it with a line such as #!/usr/bin/env python3.",
  "advice-unix-line-endings":
    "The program's #! line has a Windows line ending (CRLF), so its interpreter was not found. Save it with Unix line endings (LF).",
  "advice-install-interpreter": (p: { interpreter: string }): string =>
    `The program's #! line names ${p.interpreter}, which is not on the PATH. Install it, or change that line.`,
  "advice-build-typescript":
    "Node runs TypeScript only if each import names its .ts file, and there are no enums or parameter properties. Otherwise, build the program, and test the built file.",
  "advice-run-typescript":
    "The Node.js that ran the program cannot run TypeScript. Use 26.13 or newer, or compile the program with tsc.",
  "too-few-clients": "It has too few clients for its workload.",
  "advice-double-concurrency":
    "Without -w, Maelstrom runs the workload lin-kv. If you meant another, name it with -w. For lin-kv, add --concurrency 2n.",

  "stopped-during-init": "Maelstrom was still waiting for the nodes to reply to init.",
  "no-request-answered": (p: { count: number }): string =>
    `Until then, clients had sent ${pluralize(p.count, "request")}, and none had succeeded.`,
  "advice-let-run-finish":
    "The history is stored only after the last operation, so let the test run to its end.",
  "log-breaks-off":
    "There is no history, and jepsen.log ends abruptly, so the test was killed or is still running.",
  "history-removed": "The test stored a history, but this folder lacks its history.edn.",
  "no-history-or-log": "There is no history, and no jepsen.log that would say why.",

  /** `checker` is a path in results.edn, or null for the whole analysis. */
  "analysis-threw": (p: { checker: string | null; text: string }): string =>
    `The test's own ${p.checker === null ? "analysis" : `checker "${p.checker}"`} failed with ${p.text}.`,
  "analysis-breaks-off":
    "jepsen.log ends abruptly during the analysis. Unless the test is still running, it was interrupted or killed, perhaps for lack of memory.",
  "advice-enlarge-heap":
    "Send smaller messages, lower --rate or --time-limit, or give Java more memory, as with JAVA_TOOL_OPTIONS=-Xmx4g.",
  "advice-install-tool": (p: { tool: string }): string => `The test itself needs ${p.tool}: install it.`,

  "line-unquoted": (p: { unquoted: UnquotedLine }): string => UNQUOTED_LINES[p.unquoted],
  "fell-silent": ({ node, since }: { node: string; since: Nanoseconds | null }): string =>
    `${node} sent ${since === null ? "nothing at all" : `nothing more after ${formatTime(since)}`}.`,
  "requests-after-silence": (p: { count: number }): string =>
    `${pluralize(p.count, "request")} from clients reached it after that.`,
  "advice-see-maelstrom-logs":
    "Either the node exited or hung, or Maelstrom stopped reading it, for example after an invalid line on stdout. See node-logs and jepsen.log.",

  "no-partition-started": "The run was started with partitions, but the history has none.",
  "advice-partition-starts-with-first-operation":
    "The first one starts with the first operation, so the run ended immediately or its history is incomplete. Run it again.",
  "no-nodes-separated": "No partition separated any two nodes.",
  "advice-use-more-nodes":
    "With so few nodes, some kinds of partitions have no effect. Run it again, or use more nodes.",
  "partitions-without-effect": ({
    partitions,
    messages,
  }: Record<"partitions" | "messages", number>): string =>
    `${partitions === 1 ? "The one partition" : `The ${partitions} partitions`} of this run had no effect: all ${messages} messages between nodes arrived.`,
  "advice-run-longer":
    "This run did not test how the nodes handle lost messages. Run it again, or for longer.",

  "assumed-models": ({ models }: { readonly models: readonly string[] }): string =>
    `The run does not contain its consistency models, so it was checked against ${models.join(", ")}, Maelstrom's default.`,
  "advice-set-models": "To change this, use --consistency-models.",
  "assumed-total": (p: InferredTotal): string =>
    `The bank's total was assumed to be ${p.total}, as in ${p.agreeingCount} of ${pluralize(p.readCount, "read")}${p.isBeforeTransfers ? " before the first transfer" : ""}.`,
  "advice-set-total": "To set it, use --total.",
  "assumed-total-queue":
    "The history has a :drain, so it was checked as by Jepsen's total-queue: elements may come out twice, and in any order.",
  "advice-forbid-duplicates": "To forbid duplicates, use --consistency-models at-least-once,at-most-once.",
  "assumed-fifo-queue": "The queue was assumed to be linearizable: first in, first out.",
  "advice-set-delivery-guarantee":
    "For Jepsen's total-queue, use --consistency-models at-least-once, and for its unordered queue, at-most-once.",
  "assumed-eventual-set": (p: { count: number }): string =>
    `Stale reads are missing ${pluralize(p.count, "element")}. The set was assumed to be eventually consistent, which allows that.`,
  "advice-forbid-stale-reads": "To forbid it, use --consistency-models linearizable.",
  "assumed-availability":
    "The stored verdict says that too few operations succeeded, but not how many were required, so this was checked with --availability total.",

  "depends-on-start": (p: InitialValue, renderer: Renderer): string =>
    `The history is invalid if registers start at nil, as glomers assumes, but they seem to start at ${renderer.value(p.initialValue)}.`,
  "invalid-from-either-start": (p: InitialValue, renderer: Renderer): string =>
    `This report assumes that registers start at nil. The history is also invalid if they start at ${renderer.value(p.initialValue)}.`,
  "advice-use-register-workload": "To check it as a register that starts at 0, use -w register.",
  "advice-write-initial-value": (p: InitialValue, renderer: Renderer): string =>
    `To check it with that initial value, begin the history with a completed write of ${renderer.value(p.initialValue)} to each register.`,
  "fields-ignored": ({ fields }: { readonly fields: readonly string[] }): string =>
    `The check ignored ${fields.length === 1 ? "the field" : "the fields"} ${fields.map((name) => `:${name}`).join(", ")}.`,
  "advice-use-value-field": "Arguments and results belong in :value, and a register's name in :key.",

  // Known reasons why our results differ from the stored ones. The ids are stored, so they cannot change.
  "difference-excused": (p: { field: string }): string =>
    `${p.field} differs from the stored value for a known reason.`,
  "detail-ours-and-stored": (p: Record<"ours" | "stored", HistoryValue>, renderer: Renderer): string =>
    `glomers ${renderer.value(p.ours)}, stored ${renderer.value(p.stored)}`,
  "excuse-no-graphs":
    "The stored verdict is unknown only because the test could not draw its graphs (gnuplot was missing or failed).",
  "excuse-gave-up":
    "The test's own checker ran out of time or memory on this history and reached no verdict, but glomers reached one.",
  "excuse-other-checkers": (p: { checkers: readonly string[] }): string =>
    `The stored verdict differs only because the run did not pass ${joinWithAnd(p.checkers.map((name) => `:${name}`))}, which glomers does not check.`,
  "excuse-older-elle":
    "These results are from a Jepsen test with an older version of Elle, which knows fewer kinds of anomalies. glomers also found everything that it found.",
  "excuse-elle-timeout":
    "The stored verdict is valid but lists violated models, because Elle ran out of time and the test dropped only part of the result.",
  "excuse-kind-timeout":
    "Elle gives up on a group of transactions after one second, so the anomalies that it reports depend on the machine's speed. glomers limits its search by steps instead of time, and completes it.",
  "excuse-kind-search-order":
    "When one kind of cycle implies another, Elle reports whichever it finds first. glomers reports the most severe.",
  "excuse-kind-older-name":
    "Elle before 0.2 did not distinguish item dependencies from predicate dependencies in anomaly names.",
  "stored-verdict": "The verdict and the explanation are the stored ones.",
  "stored-verdict-without-findings":
    "The verdict is the stored one, and findings.json is missing or malformed.",
  "advice-name-workload-file": "To check the run again, pass its workload's file with -w.",
  "journal-incomplete":
    "The journal in net-journal is incomplete, so the run was checked without its messages.",
  "no-times": "The history contains no times, so durations are missing.",
} as const;
