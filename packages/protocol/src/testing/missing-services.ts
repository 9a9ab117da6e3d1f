/** Explains the timeouts of a test that has forgotten to attach Maelstrom's services. */
import { serviceContracts } from "../contract/workloads.ts";
import { RpcError } from "../error/rpc-error.ts";
import type { World } from "./world.ts";

/**
 * Returns a hint if a node has sent messages to a service that is not attached, and otherwise undefined.
 * @param senders The addresses from which messages have come. A test may play a service itself.
 */
export function describeMissingServices(world: World, senders: ReadonlySet<string>): string | undefined {
  const missing = Object.keys(serviceContracts).filter(
    (name) => !world.isAttached(name) && !senders.has(name) && world.sent.some(({ dest }) => dest === name),
  );
  if (missing.length === 0) return undefined;
  return (
    `This test has not attached ${missing.join(" or ")}, so nothing there replies. ` +
    'Call attachServices(world) from "@gossip-glomers/kv-client/testing".'
  );
}

/** Adds a line to an error's message. Its `text` stays the one that the node sent, which a test may compare. */
export function addHint(error: RpcError, hint: string): RpcError {
  // The stack repeats the message, so changing only the message would hide the hint from an uncaught error.
  const withHint = new RpcError(error.code, `${error.text ?? "no text"}\n${hint}`, error.fields);
  return Object.assign(withHint, { text: error.text });
}
