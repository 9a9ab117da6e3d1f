import { type Node, RpcError } from "@gossip-glomers/protocol";

/** Maelstrom's clients time out after 5 s, so the error reply must be sent before then. */
const REQUEST_TIME_LIMIT_MS = 4_500;

/** Settles like `work`, or rejects at the time limit. The error is indefinite, because the work goes on. */
export function withTimeLimit<Result>(node: Node, work: Promise<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    const timer = node.after(REQUEST_TIME_LIMIT_MS, () => {
      reject(RpcError.timeout(`seq-kv did not complete the request within ${REQUEST_TIME_LIMIT_MS} ms`));
    });
    void work.then(resolve, reject).finally(() => timer.cancel());
  });
}
