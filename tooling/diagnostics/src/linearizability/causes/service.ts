/**
 * Explains a wrong result where the nodes keep their registers in a key-value service.
 *
 *     the client's operation          what the node did
 *     a read returns an old value     it read seq-kv or lww-kv, which returned that old value
 *     a read returns an old value     it did not ask the service, which had a newer one
 */
import { isSameDatum } from "@gossip-glomers/checkers";
import { type Datum, isExactRecord, Journal, type Run } from "@gossip-glomers/history";
import { explainReadWithoutServiceCall, explainStaleServiceRead } from "../../causes/service-reads.ts";
import { listHandlerCalls } from "../../evidence/handler-activity.ts";
import type { Handling } from "../../evidence/handling.ts";
import {
  isAppliedUpdate,
  listServiceCalls,
  namesKey,
  type ServiceCall,
} from "../../evidence/service-calls.ts";
import type { Cause } from "../../finding/cause.ts";
import type { RegisterCall } from "../operations.ts";
import { readRegister } from "./update-messages.ts";

/** Returns undefined if no service was involved in the operation, or nothing went wrong there. */
export function explainAtService(run: Run, call: RegisterCall): Cause | undefined {
  if (call.outcome !== "ok" || call.f !== "read") return undefined;
  const handling = call.findHandling();
  if (handling === null) return undefined;
  const serviceCalls = listHandlerCalls(run, handling).filter((serviceCall) =>
    concernsKey(serviceCall, call.key),
  );
  const serviceRead = serviceCalls.findLast(({ type }) => type === "read");
  if (serviceRead === undefined) return explainCachedRead(run, call, handling);
  return explainStaleRead(call, serviceRead);
}

/** Whether a service's entry may hold a client's key: it is named after the key, or holds all registers. */
function concernsKey({ key: serviceKey, value, previousUpdate }: ServiceCall, key: Datum): boolean {
  const holdsAllRegisters = isExactRecord(value) || isExactRecord(previousUpdate?.value);
  return holdsAllRegisters || namesKey(key, serviceKey);
}

/** Whether the value that a call read or stored has `value` in the register `key`. */
function holds(serviceCall: ServiceCall | undefined, key: Datum, value: Datum | undefined): boolean {
  return isSameDatum(readRegister(serviceCall?.value, key), value);
}

/** The service returned the value that the client got, although its latest update had stored another. */
function explainStaleRead({ key, expected }: RegisterCall, read: ServiceCall): Cause | undefined {
  const isSourceOfResult = holds(read, key, expected);
  const isCurrent = holds(read.previousUpdate, key, expected);
  return isSourceOfResult && !isCurrent ? explainStaleServiceRead(read, String(key)) : undefined;
}

/** The node did not ask the service, which had another value by the time the request arrived. */
function explainCachedRead(run: Run, read: RegisterCall, handling: Handling): Cause | undefined {
  const journal = Journal.of(run);
  const askedAt = journal.arrivalPosition(handling.request);
  const update = listServiceCalls(run).findLast(
    (call) =>
      isAppliedUpdate(call) && concernsKey(call, read.key) && journal.sendPosition(call.reply) < askedAt,
  );
  if (update === undefined || holds(update, read.key, read.expected)) return undefined;
  return explainReadWithoutServiceCall(run, read.end, update.request, handling.request);
}
