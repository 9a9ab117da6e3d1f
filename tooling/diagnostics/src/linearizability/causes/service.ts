/** Explains a wrong result where the nodes keep their registers in a key-value service. */
import { bodyField, isSameDatum, type Run } from "@gossip-glomers/checkers";
import { type Datum, isExactRecord } from "@gossip-glomers/history";
import { explainReadWithoutServiceCall, explainStaleServiceRead } from "../../causes/service-reads.ts";
import { listHandlerCalls } from "../../evidence/handler-activity.ts";
import type { Handling } from "../../evidence/handling.ts";
import { Journal } from "../../evidence/journal.ts";
import { listServiceCalls, namesKey, type ServiceCall } from "../../evidence/service-calls.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import { phrase } from "../../wording/phrase.ts";
import { citeRequests, type RegisterCall } from "../operations.ts";
import { readRegister } from "./update-messages.ts";

/** Returns undefined if no service was involved in the operation, or nothing went wrong there. */
export function explainAtService(run: Run, call: RegisterCall): Cause | undefined {
  const handling = call.findHandling();
  if (call.outcome !== "ok" || handling === null || call.f === "write") return undefined;
  const serviceCalls = listHandlerCalls(run, handling).filter((serviceCall) =>
    concernsKey(serviceCall, call.key),
  );
  if (call.f === "cas") return explainCreatingCas(call, serviceCalls);
  const read = serviceCalls.findLast(({ type }) => type === "read");
  return read === undefined ? explainCachedRead(run, call, handling) : explainStaleRead(call, read);
}

function concernsKey({ key: serviceKey, value, previousUpdate }: ServiceCall, key: Datum): boolean {
  const holdsAllRegisters = isExactRecord(value) || isExactRecord(previousUpdate?.value);
  return holdsAllRegisters || namesKey(key, serviceKey);
}

function holds(serviceCall: ServiceCall | undefined, key: Datum, value: Datum | undefined): boolean {
  return isSameDatum(readRegister(serviceCall?.value, key), value);
}

/** The node passed a client's cas on with `create_if_not_exists`, so it succeeded on a missing key. */
function explainCreatingCas(cas: RegisterCall, serviceCalls: readonly ServiceCall[]): Cause | undefined {
  const creation = serviceCalls.findLast(
    (serviceCall) =>
      serviceCall.isOk &&
      serviceCall.previousUpdate === undefined &&
      bodyField(serviceCall.request, "create_if_not_exists") === true &&
      holds(serviceCall, cas.key, cas.newValue),
  );
  if (creation === undefined) return undefined;
  const { node, service, request } = creation;
  return cause(
    { kind: "register-cas-created-key", node, service, messages: [...citeRequests(cas), request.id] },
    phrase("advice-cas-of-missing-key-fails"),
  );
}

function explainStaleRead({ key, expected }: RegisterCall, read: ServiceCall): Cause | undefined {
  const isStale = holds(read, key, expected) && !holds(read.previousUpdate, key, expected);
  return isStale ? explainStaleServiceRead(read, String(key)) : undefined;
}

/** The node did not ask the service, which had another value by the time the request arrived. */
function explainCachedRead(run: Run, read: RegisterCall, handling: Handling): Cause | undefined {
  const journal = Journal.of(run);
  const update = listServiceCalls(run).findLast(
    (serviceCall) =>
      serviceCall.type !== "read" &&
      serviceCall.isOk &&
      concernsKey(serviceCall, read.key) &&
      journal.sendPosition(serviceCall.reply) < journal.arrivalPosition(handling.request),
  );
  if (update === undefined || holds(update, read.key, read.expected)) return undefined;
  return explainReadWithoutServiceCall(run, read.end, update.request, handling.request);
}
