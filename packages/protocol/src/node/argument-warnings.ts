/** Warns of arguments that the node accepts, although it drops their content. */
import { type Contract, type Definition, logOptionWarnings } from "../definition.ts";
import { type WarningLog, warnOnce } from "../log/warn-once.ts";

export function checkRequestArguments(
  definition: Definition<object, object>,
  payload: unknown,
  log: WarningLog,
): void {
  // `buildRequestBody` rejects anything else.
  if (typeof definition?.type !== "string") return;
  const { type, replyType } = definition;
  logOptionWarnings(definition, log);
  if (replyType === undefined && Object.keys(definition).length > 1) {
    warnOnce(
      log,
      `${type}: got a body in place of a definition, and sends only its type. Pass message("${type}"), then the payload.`,
    );
  }
  if (payload?.constructor === Object) return;
  // Sets, Maps, promises and iterators have a tag, and no fields to send.
  const tag: unknown = Object(payload)[Symbol.toStringTag];
  if (typeof tag === "string" && Object.keys(Object(payload)).length === 0) {
    warnOnce(log, `${type}: the payload (${tag}) is sent as {}. Pass a plain object.`);
  }
}

export function checkHandlerNames(contract: Contract, handlers: object, log: WarningLog): void {
  for (const type of Object.keys(handlers)) {
    if (Object.hasOwn(contract, type)) continue;
    warnOnce(
      log,
      `node.serve ignores ${JSON.stringify(type)}, which is not in the contract. Register it with node.on.`,
    );
  }
}
