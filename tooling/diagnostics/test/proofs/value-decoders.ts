/**
 * Extracts the values from the messages of the nodes that our tests run. These decoders know the nodes' field
 * names, whereas `src/evidence` has to infer them.
 */
import {
  type ExactJson,
  isExactList,
  isExactRecord,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/history";
import { createRecordDecoder } from "./kafka-trace.ts";
import type { ValueDecoder } from "./raw-trace.ts";
import { pairsIn } from "./transaction-messages.ts";

export function chooseDecoder(workload: string, events: readonly TraceEvent[]): ValueDecoder {
  if (workload === "kafka") return createRecordDecoder(events);
  return workload.startsWith("txn") ? pairsIn : decodeSetValues;
}

const VALUE_FIELD =
  /^(value|values|v|x|payload|item|items|entries|message|messages|element|elements|els|set|full_set|state|batch|news|data|rows|part|event|run|have|inventory|known)$/;

/** These types only repeat values. Other types that end in `ok` or `ack` carry values if they have a list. */
const ACK_TYPE =
  /^(batch|packet|delta|replicat|sync|pass|forward|deliver)(_ok|_ack|_received|ed)$|^(receipt|heard)$/;

export function decodeSetValues({ body }: SendEvent): readonly number[] {
  if (!isExactRecord(body)) return [];
  const { world = {}, runs } = body;
  if (isExactList(runs) && runs.every(isExactList))
    return runs.flatMap(([first, last]) =>
      Array.from({ length: Number(last) - Number(first) + 1 }, (_, index) => Number(first) + index),
    );
  const parts = Object.entries({ ...body, ...(isExactRecord(world) ? world : {}) }).flatMap(
    ([name, part]) => {
      // One node calls its value a number. Others number their messages, or the values in them.
      const isValue = VALUE_FIELD.test(name) || (name === "number" && body.type === "forward");
      return isValue && part !== undefined ? [part] : [];
    },
  );
  const type = String(body.type);
  if (ACK_TYPE.test(type) || (/(^|[_-])(ok|ack)$/.test(type) && !parts.some(isExactList))) return [];
  return parts.flatMap(numbersIn);
}

function numbersIn(part: ExactJson): readonly number[] {
  if (isExactRecord(part))
    return Object.entries(part).flatMap(([name, inner]) =>
      /^\d+$/.test(name) ? [Number(name)] : numbersIn(inner ?? null),
    );
  if (!isExactList(part))
    return typeof part === "number" || /^\d{1,9}$/.test(String(part)) ? [Number(part)] : [];
  // `["n1", 41, 125]` is the value 125 that n1 gave the number 41, and `[97, "1798133851847958691"]` has a time.
  const [first, second, third] = part;
  if (part.length === 3 && typeof first === "string" && first.startsWith("n"))
    return numbersIn(third ?? null);
  const isDated = part.length === 2 && Number(second) > 1e9;
  return isDated ? numbersIn(first ?? null) : part.flatMap(numbersIn);
}
