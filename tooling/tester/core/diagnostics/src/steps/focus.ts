/**
 * Rewords a step to fit its story. The caller passes no text or values, only a *focus*: the part of the
 * message to describe. The values are read from the message here, so the text cannot contradict it.
 *
 *     the reply       the focus     the step
 *     [["r",0,1]]     key 0         n0 replies to c4: key 0 is 1
 *     [1,2]           element 5     c4 reads from n0: value 5 is missing
 */
import { echoOf } from "@gossip-glomers/checkers";
import {
  bodyField,
  exchangeOf,
  isUnswappedReply,
  type Operation,
  printExactJson,
  type Run,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { listAcknowledged } from "../evidence/log-exchanges.ts";
import { findServiceCall } from "../evidence/service-calls.ts";
import type { Step } from "../finding/story.ts";
import { excerptBody } from "../wording/body-excerpt.ts";
import type { Operand } from "../wording/params.ts";
import { bodyValue, historyValue, type Phrase, phrase } from "../wording/phrase.ts";
import { findStepMessage } from "./arrange.ts";
import { describeModelCall } from "./describe-call.ts";
import { describePolledPair, describeRecord } from "./describe-record.ts";
import { describeKeys } from "./describe-transaction.ts";
import { describeDissemination, describeElement, describeKeyValues } from "./describe-value.ts";
import type { Focus } from "./focus-kinds.ts";
import { findHistoryParams } from "./history-params.ts";
import { toKeyParam } from "./log-records.ts";
import { cite } from "./steps.ts";

/** Returns the step unchanged if the focus does not apply to its message or operation. */
export function focusStep(run: Run, step: Step, focus: Focus | undefined): Step {
  const focused = focus && (describeOperation(run, step, focus) ?? describeMessage(run, step, focus));
  return focused === undefined ? step : cite({ ...step, phrase: focused });
}

/** Appends the operation's `:node`, if it comes from a history file that has one. */
export function addServer(run: Run, step: Step, operation: Operation): Step {
  const { server } = findHistoryParams(run, operation);
  if (server === undefined) return step;
  return cite({ ...step, phrase: phrase("step-on-server", { step: step.phrase, server }) });
}

function describeOperation(run: Run, step: Step, focus: Focus): Phrase | undefined {
  const operation = findStepOperation(run, step);
  if (operation === undefined) return undefined;
  switch (focus.on) {
    case "echo":
      return phrase("step-echoes", { node: step.node ?? null, echo: readEcho(run, operation) });
    case "element":
      return describeElement(run, operation, focus.element);
    case "keys":
      return describeKeys(run, operation, focus.keys);
    case "record":
      return describeRecord(focus.analysis, operation, focus.record);
    case "call":
      return describeModelCall(run, operation, focus.call);
    default:
      return undefined;
  }
}

function findStepOperation(run: Run, { operation }: Step): Operation | undefined {
  if (operation === undefined) return undefined;
  return run.operationEvents.get(operation)?.op ?? run.history.find(({ index }) => index === operation);
}

function describeMessage(run: Run, step: Step, focus: Focus): Phrase | undefined {
  const message = findStepMessage(run, step);
  if (message === undefined) return undefined;
  const { dest: to } = message;
  const from = senderOf(message);
  switch (focus.on) {
    case "body":
      return phrase("step-sends-body", { from, to, body: excerptBody(message) });
    case "type":
      return phrase("step-client-message", { from, to, body: { type: typeOf(message) } });
    case "forward":
      return phrase("step-forwards", { from, to });
    case "client":
      return phrase("step-confirms-update", { node: from, client: to });
    case "second-reply":
      return phrase("step-replies-again", { node: from });
    case "overwrite": {
      const { value, previousUpdate: lost } = findServiceCall(run, message) ?? {};
      if (lost === undefined) return undefined;
      return phrase("step-overwrites", {
        node: from,
        by: lost.node,
        value: bodyValue(value),
        lost: bodyValue(lost.value),
      });
    }
    case "in-reply-to": {
      const inReplyTo = bodyField(message, "in_reply_to");
      return phrase("step-unmatched-reply", {
        // Maelstrom's journal does not record who wrote a message, so `from` may be the client.
        node: isUnswappedReply(message) ? to : from,
        to: to === focus.request.src ? null : to,
        inReplyTo: inReplyTo === undefined ? null : bodyValue(inReplyTo),
      });
    }
    case "listed-offset": {
      const listings = listAcknowledged(run, "list_committed_offsets", focus.key);
      const listing = listings.find(({ reply }) => reply === message);
      return (
        listing &&
        phrase("step-lists-offset", { node: from, key: toKeyParam(focus.key), offset: listing.offset })
      );
    }
    case "polled-pair":
      return describePolledPair(run, message, focus.key, focus.index);
    case "carried-key":
      return describeKeyValues(run, message, focus.key);
    case "dissemination":
      return describeDissemination(run, message, focus.dissemination);
    default:
      return undefined;
  }
}

/** Returns the JSON that the node wrote or, without a trace, the value in the history. */
export function readEcho(run: Run, completion: Operation): Operand {
  const { reply } = exchangeOf(run, completion.index);
  const json = reply && bodyField(reply, "echo");
  return json === undefined ? historyValue(echoOf(completion.value)) : printExactJson(json);
}
