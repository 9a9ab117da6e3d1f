import { isRpcError, RpcError } from "@gossip-glomers/protocol";
import type { Logs } from "./logs.ts";

/**
 * Commits the offsets of several keys. A definite error tells the client that nothing has changed, so it is
 * replaced by a timeout if another key may have been committed.
 *
 * @throws {RpcError} a definite error only if every key has failed with one
 */
export async function commitOffsets(
  logs: Pick<Logs, "commitOffset">,
  offsets: Readonly<Record<string, number>>,
): Promise<void> {
  const commits = Object.entries(offsets).map(([key, offset]) => logs.commitOffset(key, offset));
  const results = await Promise.allSettled(commits);
  const failure = results.find((result) => result.status === "rejected");
  if (failure === undefined) return;
  if (!isDefiniteFailure(failure) || results.every(isDefiniteFailure)) throw failure.reason;
  throw RpcError.timeout(`some offsets may be committed: ${failure.reason}`);
}

function isDefiniteFailure(result: PromiseSettledResult<void>): boolean {
  return result.status === "rejected" && isRpcError(result.reason) && result.reason.definite;
}
