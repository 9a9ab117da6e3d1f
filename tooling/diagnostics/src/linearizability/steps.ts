/** The steps of a diagram about a register. */
import { isClient, type Run } from "@gossip-glomers/history";
import type { Cause } from "../finding/cause.ts";
import { describeReply } from "../steps/describe-operation.ts";
import { quotedStep } from "../steps/quoted-steps.ts";
import { messageStep, replyStep, requestStep, type StepOverrides } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import { phrase } from "../wording/phrase.ts";
import type { RegisterCall } from "./operations.ts";

/** Returns an operation's request, its reply, and the messages that forwarded it. */
export function listCallSteps(
  run: Run,
  call: RegisterCall,
  replyOverrides: StepOverrides = {},
): readonly Step[] {
  const steps = [requestStep(run, call.end)];
  if (call.outcome !== "info") steps.push(describeResult(run, call, replyOverrides));
  for (const { firstAttempt } of call.findHandling()?.forwards ?? []) {
    const forwarding = phrase("step-forwards", { from: firstAttempt.src, to: firstAttempt.dest });
    steps.push(messageStep(run, firstAttempt, { phrase: forwarding }));
  }
  return steps;
}

/** A read of null has the same value as its invocation, which `replyStep` describes as a confirmation. */
function describeResult(
  run: Run,
  { f, outcome, expected, end }: RegisterCall,
  overrides: StepOverrides,
): Step {
  const step = replyStep(run, end, overrides);
  const isNullRead = f === "read" && outcome === "ok" && expected === undefined;
  if (!isNullRead) return step;
  const node = step.node ?? `process ${end.process}`;
  return { ...step, phrase: phrase("step-replies", { node, reply: describeReply(end) }) };
}

/** Returns the steps of several operations. The last one comes first, so that a full diagram keeps it. */
export function listConflictSteps(
  run: Run,
  calls: readonly RegisterCall[],
  wrong: RegisterCall,
): readonly Step[] {
  return calls.toReversed().flatMap((call) => {
    const overrides: StepOverrides = call === wrong ? { isWrong: true } : {};
    const { f, outcome, request } = call;
    const isOverlapped = calls.some((other) => other !== call && overlap(call, other));
    const isConfirmedUpdate = f !== "read" && outcome === "ok";
    if (!isConfirmedUpdate || !isOverlapped || request === undefined)
      return listCallSteps(run, call, overrides);
    // While several operations are pending, "n0 confirms it" would not say which.
    const confirmation = phrase("step-confirms-update", { node: request.dest, client: request.src });
    return listCallSteps(run, call, { ...overrides, phrase: confirmation });
  });
}

function overlap(a: RegisterCall, b: RegisterCall): boolean {
  return a.invocation.index < getEnd(b) && b.invocation.index < getEnd(a);
}

function getEnd({ outcome, end }: RegisterCall): number {
  return outcome === "info" ? Number.POSITIVE_INFINITY : end.index;
}

/** The messages that a cause cites. The last is marked as the mistake, unless that lies inside a node. */
export function listCauseSteps(run: Run, { claims, isInternal }: Cause): readonly Step[] {
  const cited = claims.flatMap(({ messages = [] }) => messages).flatMap((id) => run.messages.get(id) ?? []);
  return cited.map((message) => {
    const isMistake = message === cited.at(-1) && !isInternal && !isClient(message.src);
    return isMistake ? { ...quotedStep(run, message), isGuilty: true } : quotedStep(run, message);
  });
}
