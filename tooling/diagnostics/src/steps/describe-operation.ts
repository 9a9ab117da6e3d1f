/** Requests and answers of clients in words: `change key 0 from 3 to 2` for the `[0 [3 2]]` of a history. */

import { type Datum, isVector, Keyword, type Operation } from "@gossip-glomers/history";
import { abbreviateError } from "../wording/excerpts.ts";
import { historyValue, type Operand, operand, type Phrase, phrase } from "../wording/phrase.ts";

/**
 * `write 3 to key 0`, `change key 0 from 3 to 2`, `send 5 to key 9`; of others the name and the value.
 *
 * @param isThirdPerson `writes 3 to key 0`
 */
export function describeRequest({ f, value }: Pick<Operation, "f" | "value">, isThirdPerson = false): Phrase {
  const [first = null, second = null] = isVector(value) ? value : [];
  if (isVector(value) && value.length === 2 && !isVector(first)) {
    const access = { key: operand(first), isThirdPerson };
    if (f === "read") return phrase("request-read", access);
    if (f === "write") return phrase("request-write", { ...access, value: operand(second) });
    if (f === "cas" && isVector(second))
      return phrase("request-cas", { ...access, from: operand(second[0]), to: operand(second[1]) });
  }
  if (isVector(value) && isVector(first) && first[0] instanceof Keyword) {
    const [{ name }, key, message] = [first[0], first[1], first[2]];
    if (name === "poll") return phrase("request-other", { f: name, value: null, isThirdPerson });
    if (name === "send") {
      const sent = isVector(message) ? message[1] : message;
      return phrase("request-send", { key: operand(key), value: operand(sent), isThirdPerson });
    }
    return phrase("request-transaction", { steps: value.slice(0, MOST_STEPS).map(stepOf), isThirdPerson });
  }
  if (f === "generate" && value === null) return phrase("request-generate", { isThirdPerson });
  return phrase("request-other", { f, value: value === null ? null : historyValue(value), isThirdPerson });
}

const MOST_STEPS = 4;

export interface RequestedMicroOp {
  readonly f: "read" | "append" | "write";
  readonly key: Operand;
  readonly value: Operand;
}

function stepOf(step: Datum): RequestedMicroOp {
  const [kind, key, value] = isVector(step) ? step : [];
  const name = kind instanceof Keyword ? kind.name : "";
  const write = name === "append" ? name : "write";
  return { f: name === "r" ? "read" : write, key: operand(key), value: operand(value) };
}

/** What a client was answered: `offset 12` to a send, the value to a read. */
export function describeReply({ f, value }: Pick<Operation, "f" | "value">): Phrase {
  const [first = null, second = null] = isVector(value) ? value : [];
  if (f === "read" && isVector(value) && value.length === 2 && !isVector(first))
    return phrase("reply-value", { value: operand(second) });
  if (isVector(first) && first[0] instanceof Keyword) {
    const [{ name }, , message] = [first[0], first[1], first[2]];
    if (name === "send" && isVector(message)) return phrase("reply-offset", { offset: operand(message[0]) });
  }
  return phrase("reply-value", { value: historyValue(value) });
}

/** `cas is not supported yet`, out of `[:not-supported "cas is not supported yet"]`. */
export function describeError(error: Datum): Operand {
  const [kind = null, text = null] = isVector(error) ? error : [];
  if (typeof text === "string" && text.trim() !== "") return abbreviateError(text, 12);
  return kind instanceof Keyword ? kind.name : historyValue(error);
}
