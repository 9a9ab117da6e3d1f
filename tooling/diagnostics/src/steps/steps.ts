/**
 * The steps of a story, read off the run: who asked, who answered, which message arrived and which was lost, and when
 * the network was cut or a node was killed (fault-steps.ts).
 *
 * Each has a sentence of its own. A checker that knows more passes a better one, and marks what is wrong:
 *
 *     const steps = inOrder([
 *       requestStep(run, add, { sentence: phrase("step-gives-value", { … }), gives: ["n0"] }),
 *       messageStep(run, 41, {  isGuilty: true }),
 *       ...faultSteps(run, add.time, read.time),
 *       answerStep(run, read, {  isWrong: true }),
 *     ]);
 */

import { abbreviate, bodyField, isSameDatum, type Run } from "@gossip-glomers/checkers";
import { isClient, type Operation, printExactJson, type SendEvent } from "@gossip-glomers/history";
import { findInvocation } from "../evidence/operations.ts";
import { classifyFailure, findErrorReply, isTimeout } from "../exceptions/client-failure.ts";
import type { Step } from "../story.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { MAX_STEP_VALUE_CHARS } from "../wording/values.ts";
import { describeError, describeReply, describeRequest } from "./describe-operation.ts";

type Mark = "phrase" | "gives" | "takes" | "isWrong" | "isGuilty";

/** What a checker may say better than the run does. All other fields are forbidden, so that nobody overwrites `message` by accident. */
export type StepOverrides = Partial<Pick<Step, Mark>> & {
  readonly [read in Exclude<keyof Step, Mark>]?: never;
};

/** A client asks for an operation: `c4 asks n0 to write 7`. Works with the operation's invocation and with its completion. */
export function requestStep(run: Run, operation: Operation, marks: StepOverrides = {}): Step {
  const invocation = findInvocation(run, operation);
  const { index, time } = invocation;
  const { node, request, client } = run.operationEvents.get(operation.index) ?? {};
  const asking = {
    client: client ?? `process ${operation.process}`,
    wish: describeRequest(invocation, node === undefined),
  };
  return {
    role: "request",
    // A history by itself names no nodes: `process 1 reads key 0`.
    phrase:
      node === undefined ? phrase("step-invokes", asking) : phrase("step-requests", { ...asking, node }),
    at: time,
    ...(node === undefined ? {} : { node }),
    operation: index,
    ...(request === undefined ? {} : { message: request }),
    ...marks,
  };
}

/** How the operation that ended with `completion` was answered: `n0 answers 7`, or `n0 gives no answer`. */
export function replyStep(run: Run, completion: Operation, marks: StepOverrides = {}): Step {
  const { node: asked, reply } = run.operationEvents.get(completion.index) ?? {};
  const sent = run.messages.get(reply ?? -1);
  // A leader may answer for the node that was asked.
  const node = sent?.src ?? asked;
  const actor = node ?? `process ${completion.process}`;
  const isSilent = reply === undefined && (completion.type === "info" || isTimeout(run, completion));
  return {
    role: isSilent ? "silence" : "answer",
    phrase: isSilent ? phrase("step-no-reply", { node: actor }) : answered(run, completion, actor),
    // The client hears it later. By then the node may have learned what its answer lacks.
    at: sent?.at ?? completion.time,
    ...(node === undefined ? {} : { node }),
    operation: completion.index,
    ...(reply === undefined ? {} : { message: reply }),
    ...marks,
  };
}

function answered(run: Run, completion: Operation, node: string): Phrase {
  const { type, value, error, exception } = completion;
  if (exception !== undefined) {
    const reply = findErrorReply(run, completion);
    if (reply !== null) return phrase("step-replies-error", { node, reply: phrase("error-reply", reply) });
    const isMalformed = classifyFailure(run, completion) === "malformed-reply";
    return phrase(isMalformed ? "step-malformed-reply" : "step-unusable-reply", { node });
  }
  if (type !== "ok")
    return phrase("step-rejects", { node, reason: error === undefined ? null : describeError(error) });
  const isConfirmed = isSameDatum(findInvocation(run, completion).value, value);
  return isConfirmed && value !== null
    ? phrase("step-confirms", { node })
    : phrase("step-replies", { node, reply: describeReply(completion) });
}

/**
 * A message as a step: `n0 sends n1 "gossip"`, or that it was lost. A message from or to a client becomes the step of its operation.
 *
 * @param message the message, or its id
 */
export function messageStep(run: Run, message: SendEvent | number, marks: StepOverrides = {}): Step {
  const sent = typeof message === "number" ? run.messages.get(message) : message;
  if (sent === undefined) throw new Error(`messageStep: the run has no message ${message}`);
  if (isClient(sent.src) || isClient(sent.dest)) return clientStep(run, sent, marks);
  const { id, src, dest, at } = sent;
  const arrives = run.deliveries.get(id);
  const drop = run.drops.get(id);
  const type = bodyField(sent, "type");
  const told = phrase("step-sends", { from: src, to: dest, type: typeof type === "string" ? type : null });
  return {
    role: arrives === undefined ? "lost" : "told",
    phrase:
      arrives === undefined
        ? phrase("step-undelivered", { step: told, to: dest, reason: drop?.reason ?? null })
        : told,
    at,
    node: src,
    to: dest,
    ...(arrives === undefined ? {} : { arrives }),
    message: id,
    ...marks,
  };
}

function clientStep(run: Run, message: SendEvent, marks: StepOverrides): Step {
  const { id, src, dest, at, body } = message;
  for (const { op, request, reply } of run.operationEvents.values()) {
    if (request === id) return requestStep(run, op, marks);
    if (reply === id) return replyStep(run, op, marks);
  }
  const isRequest = isClient(src);
  const type = bodyField(message, "type");
  const text =
    typeof type === "string" ? `"${type}"` : abbreviate(printExactJson(body), MAX_STEP_VALUE_CHARS);
  return {
    role: isRequest ? "request" : "answer",
    phrase: phrase(isRequest ? "step-client-message" : "step-message-to-client", {
      from: src,
      to: dest,
      text,
    }),
    at,
    node: isRequest ? dest : src,
    message: id,
    ...marks,
  };
}
