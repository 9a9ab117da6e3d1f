/**
 * Extracts the values from the messages of the nodes that our tests run. These decoders know the nodes' field
 * names, whereas `src/evidence` has to infer them.
 */
import {
  type ExactJson,
  type ExactRecord,
  isExactList,
  isExactRecord,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/trace";
import { createRecordDecoder } from "./kafka-trace.ts";
import type { ValueDecoder } from "./raw-trace.ts";
import { pairsIn } from "./transaction-messages.ts";

export function chooseDecoder(workload: string, events: readonly TraceEvent[]): ValueDecoder {
  if (workload === "kafka") return createRecordDecoder(events);
  return workload.startsWith("txn") ? pairsIn : decodeSetValues;
}

/** The names that the test nodes give to fields with values. */
const VALUE_FIELD =
  /^(value|values|v|x|payload|item|items|entries|message|messages|element|elements|els|set|full_set|state|batch|news|data|rows|part|event|run|have|inventory|known)$/;

/**
 * Acknowledgement types that only echo the values they received. Any other type ending in `ok` or `ack`
 * carries values if its body contains a list.
 */
const ACK_TYPE =
  /^(batch|packet|delta|replicat|sync|pass|forward|deliver)(_ok|_ack|_received|ed)$|^(receipt|heard)$/;

/** No value is this large, so the second item of a pair such as `[97, "1798133851847958691"]` is a time. */
const MIN_TIMESTAMP = 1e9;

export function decodeSetValues({ body }: SendEvent): readonly number[] {
  if (!isExactRecord(body)) return [];
  // One node compresses its values into `runs` of consecutive numbers.
  const { runs } = body;
  if (isExactList(runs) && runs.every(isExactList)) return runs.flatMap(expandRun);

  const fields = listValueFields(body);
  return isAcknowledgement(String(body.type), fields) ? [] : fields.flatMap((field) => listValues(field));
}

function expandRun([first, last]: readonly ExactJson[]): readonly number[] {
  const length = Number(last) - Number(first) + 1;
  return Array.from({ length }, (_, index) => Number(first) + index);
}

/** Returns the contents of the fields that hold values. One node nests its fields in `world`. */
function listValueFields(body: ExactRecord): readonly ExactJson[] {
  const nested = isExactRecord(body.world) ? body.world : {};
  const fields: ExactJson[] = [];
  for (const [name, field] of Object.entries({ ...body, ...nested })) {
    // One test node sends its value in the field `number`. Other nodes use that field for sequence numbers.
    const holdsValues = VALUE_FIELD.test(name) || (name === "number" && body.type === "forward");
    if (holdsValues && field !== undefined) fields.push(field);
  }
  return fields;
}

function isAcknowledgement(type: string, valueFields: readonly ExactJson[]): boolean {
  if (ACK_TYPE.test(type)) return true;
  return /(^|[_-])(ok|ack)$/.test(type) && !valueFields.some(isExactList);
}

function listValues(part: ExactJson = null): readonly number[] {
  if (isExactList(part)) return listValuesOfList(part);
  if (isExactRecord(part)) {
    // A set may be an object whose field names are the values.
    return Object.entries(part).flatMap(([name, field]) =>
      /^\d+$/.test(name) ? [Number(name)] : listValues(field),
    );
  }
  // A string of more than nine digits is a timestamp.
  const isValue = typeof part === "number" || /^\d{1,9}$/.test(String(part));
  return isValue ? [Number(part)] : [];
}

function listValuesOfList(list: readonly ExactJson[]): readonly number[] {
  const [first, second, third] = list;
  // `["n1", 41, 125]` is the value 125, to which n1 gave the sequence number 41.
  const isNumberedValue = list.length === 3 && typeof first === "string" && first.startsWith("n");
  if (isNumberedValue) return listValues(third);
  const isTimestampedValue = list.length === 2 && Number(second) > MIN_TIMESTAMP;
  if (isTimestampedValue) return listValues(first);
  return list.flatMap((item) => listValues(item));
}
