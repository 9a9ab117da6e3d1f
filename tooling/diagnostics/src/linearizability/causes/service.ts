/**
 * Explains a wrong result where the nodes keep their registers in a key-value service.
 *
 *     the client's operation          what the node did
 *     a cas succeeds on no value      it passed the cas on with `create_if_not_exists`
 *     a read returns an old value     it read seq-kv or lww-kv, which returned that old value
 *     a read returns an old value     it did not ask the service, which had a newer one
 */
import { bodyField, isSameDatum, type Run } from "@gossip-glomers/checkers";
import { type Datum, isExactRecord } from "@gossip-glomers/history";
import { explainReadWithoutServiceCall, explainStaleServiceRead } from "../../causes/service-reads.ts";
import { listHandlerCalls } from "../../evidence/handler-activity.ts";
import type { Handling } from "../../evidence/handling.ts";
import { Journal } from "../../evidence/journal.ts";
import {
  isAppliedUpdate,
  listServiceCalls,
  namesKey,
  type ServiceCall,
} from "../../evidence/service-calls.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import { phrase } from "../../wording/phrase.ts";
import { citeRequests, type RegisterCall } from "../operations.ts";
import { readRegister } from "./update-messages.ts";

/** Returns undefined if no service was involved in the operation, or nothing went wrong there. */
export function explainAtService(run: Run, call: RegisterCall): Cause | undefined {
  // A write has no result that could be wrong.
  if (call.outcome !== "ok" || call.f === "write") return undefined;
  const handling = call.findHandling();
  if (handling === null) return undefined;
  const serviceCalls = listHandlerCalls(run, handling).filter((serviceCall) =>
    concernsKey(serviceCall, call.key),
  );
  if (call.f === "cas") return explainCreatingCas(call, serviceCalls);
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

/** The node passed a client's cas on with `create_if_not_exists`, so it succeeded on a missing key. */
function explainCreatingCas(cas: RegisterCall, serviceCalls: readonly ServiceCall[]): Cause | undefined {
  const creation = serviceCalls.findLast(
    (serviceCall) => createsEntry(serviceCall) && holds(serviceCall, cas.key, cas.newValue),
  );
  if (creation === undefined) return undefined;
  const { node, service, request } = creation;
  return cause(
    { kind: "register-cas-created-key", node, service, messages: [...citeRequests(cas), request.id] },
    phrase("advice-cas-of-missing-key-fails"),
  );
}

function createsEntry({ isOk, previousUpdate, request }: ServiceCall): boolean {
  const mayCreate = bodyField(request, "create_if_not_exists") === true;
  return isOk && mayCreate && previousUpdate === undefined;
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
