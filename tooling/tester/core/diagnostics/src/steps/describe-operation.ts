/** Turns the values of operations into phrases: `change key 0 from 3 to 2` for a cas of `[0 [3 2]]`. */
import { printCall, toJson } from "@gossip-glomers/checkers";
import {
  type Datum,
  isRecord,
  isVector,
  Keyword,
  type Operation,
  type Run,
  toName,
} from "@gossip-glomers/trace";
import { abbreviateError, truncateLine } from "../wording/excerpts.ts";
import type { Operand } from "../wording/params.ts";
import { historyValue, nodeValue, operand, type Phrase, phrase } from "../wording/phrase.ts";
import type { RequestedMicroOp } from "../wording/phrases/steps.ts";
import { describeLogRequest } from "./describe-log-request.ts";

/** Equals the default `--max-txn-length`. A longer transaction would not fit on one line. */
const MAX_SHOWN_MICRO_OPS = 4;

/** Limits an error's text, to leave room on the line for the rest of the step. */
const MAX_ERROR_WORDS = 12;

/**
 * Describes a request, such as `write 3 to key 0` or `send 5 to key 9`. For an unknown operation, prints its
 * name and value.
 *
 * @param isThirdPerson whether to say `writes` instead of `write`
 */
export function describeRequest({ f, value }: Pick<Operation, "f" | "value">, isThirdPerson = false): Phrase {
  return (
    describeRegisterRequest(f, value, isThirdPerson) ??
    describeLogRequest(value, isThirdPerson) ??
    describeMicroOps(value, isThirdPerson) ??
    describeOtherRequest(f, value, isThirdPerson)
  );
}

function describeRegisterRequest(f: string, value: Datum, isThirdPerson: boolean): Phrase | undefined {
  if (!isKeyAndValue(value)) return undefined;
  const [key, argument] = value;
  const access = { key: operand(key), isThirdPerson };
  if (f === "read") return phrase("request-read", access);
  if (f === "write") return phrase("request-write", { ...access, value: operand(argument) });
  if (f !== "cas" || !isVector(argument)) return undefined;
  return phrase("request-cas", { ...access, from: operand(argument[0]), to: operand(argument[1]) });
}

function describeMicroOps(value: Datum, isThirdPerson: boolean): Phrase | undefined {
  const [f] = getFirstMicroOp(value);
  if (!(f instanceof Keyword) || !isVector(value)) return undefined;
  const microOps = value.slice(0, MAX_SHOWN_MICRO_OPS).map(describeMicroOp);
  return phrase("request-transaction", { microOps, isThirdPerson });
}

function describeOtherRequest(f: string, value: Datum, isThirdPerson: boolean): Phrase {
  // Named arguments come from a custom workload file, whose operations are always printed as calls.
  if (isRecord(value))
    return phrase("request-call", { call: truncateLine(printCall(f, toJson(value))), isThirdPerson });
  if (f === "generate" && value === null) return phrase("request-generate", { isThirdPerson });
  return phrase("request-other", { f, value: value === null ? null : historyValue(value), isThirdPerson });
}

/** The result of a successful operation: `offset 12` for a send, and otherwise the value. */
export function describeReply(run: Run, { f, value }: Pick<Operation, "f" | "value">): Phrase {
  if (f === "read" && isKeyAndValue(value)) return phrase("reply-value", { value: nodeValue(run, value[1]) });
  const [name, , result] = getFirstMicroOp(value);
  if (toName(name) === "send" && isVector(result))
    return phrase("reply-offset", { offset: operand(result[0]) });
  return phrase("reply-value", { value: nodeValue(run, value) });
}

/**
 * Extracts the text from an error such as `[:not-supported "cas is not supported yet"]`. Falls back to the
 * error's name.
 */
export function describeError(error: Datum): Operand {
  const [name, text] = isVector(error) ? error : [];
  if (typeof text === "string" && text.trim() !== "") return abbreviateError(text, MAX_ERROR_WORDS);
  return name instanceof Keyword ? name.name : historyValue(error);
}

/** Operations on registers have the value `[key value]`. */
function isKeyAndValue(value: Datum): value is readonly [Datum, Datum] {
  return isVector(value) && value.length === 2 && !isVector(value[0] ?? null);
}

/** Transactions and Kafka operations have the value `[[:f key value] …]`. */
function getFirstMicroOp(value: Datum): readonly Datum[] {
  const [first = null] = isVector(value) ? value : [];
  return isVector(first) ? first : [];
}

function describeMicroOp(microOp: Datum): RequestedMicroOp {
  const [f, key, value] = isVector(microOp) ? microOp : [];
  const name = f instanceof Keyword ? f.name : "";
  const operands = { key: operand(key), value: operand(value) };
  if (name === "r") return { f: "read", ...operands };
  return { f: name === "append" ? "append" : "write", ...operands };
}
