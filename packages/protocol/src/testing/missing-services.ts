/** Explains the timeouts of a test that has forgotten to attach Maelstrom's services. */
import { serviceContracts } from "../contract/workloads.ts";
import { RpcError } from "../error/rpc-error.ts";
import type { World } from "./world.ts";

/**
 * Lists the services that are not attached, although a node has sent messages to them.
 * @param senders The addresses from which messages have come. A test may play a service itself.
 */
export function listMissingServices(world: World, senders: ReadonlySet<string>): readonly string[] {
  return Object.keys(serviceContracts).filter(
    (name) => !world.isAttached(name) && !senders.has(name) && world.isAddressed(name),
  );
}

/** Appends a hint on how to attach the missing services, if there are any. */
export function appendHint(problem: string, missing: readonly string[]): string {
  if (missing.length === 0) return problem;
  return (
    `${problem}\nThis test has not attached ${missing.join(" or ")}, so nothing there replies. ` +
    'Call attachServices(world) from "@gossip-glomers/kv-client/testing". ' +
    "If onInit needs them, pass { services: attachServices } to cluster or probe instead."
  );
}

/**
 * Adds the hint to a timeout, or to an error that names a missing service. Other errors are returned
 * unchanged, because they may be unrelated, or expected by an outage test. Only `message` changes, not
 * `text`.
 */
export function explainError(error: RpcError, missing: readonly string[]): RpcError {
  const isTimeout = error.codeName === "timeout";
  const suspects = missing.filter((name) => isTimeout || error.text?.includes(name));
  if (suspects.length === 0) return error;
  const text = appendHint(error.text ?? "no text", suspects);
  // Create a new error, because an uncaught error prints its stack, which would still contain the old
  // message.
  const explained = new RpcError(error.code, text, error.fields);
  return Object.assign(explained, { text: error.text });
}
