/**
 * Detects a *hidden channel*: nodes share data without sending messages, for example through a database
 * outside the test. A missing message then does not prove that a node lacked a value.
 */
import { perRun, type Run } from "@gossip-glomers/trace";
import { listReadValues } from "./operation-values.ts";
import { type WrittenValue, WrittenValues } from "./written-values.ts";

export interface RemoteValueRead {
  readonly node: string;
  readonly written: WrittenValue;
}

/**
 * Returns the first read of a value that clients had sent only to other nodes.
 *
 * A faulty node may return such a value by chance. So we ignore 0, which is a common default. We also return
 * null if any read returned a value that no client had written.
 */
export function findRemoteValueRead(run: Run): RemoteValueRead | null {
  return getSearchResult(run).read;
}

/** Cached, because every case of a finding needs the result. */
const getSearchResult = perRun((run) => ({ read: searchReads(run) }));

function searchReads(run: Run): RemoteValueRead | null {
  const values = WrittenValues.of(run);
  const receivers = new Map<WrittenValue, Set<string>>();
  let first: RemoteValueRead | null = null;
  for (const { op, node, request = -1 } of run.operationEvents.values()) {
    if (node === undefined) continue;
    if (op.type === "invoke") {
      for (const written of values.inRequest(request)) receivers.getOrInsert(written, new Set()).add(node);
    }
    if (op.type !== "ok") continue;
    for (const [value, key] of listReadValues(op, values.isKeyed)) {
      if (value === null) continue;
      const written = values.find(value, key);
      const nodes = written && receivers.get(written);
      if (written === undefined || nodes === undefined) return null;
      if (!nodes.has(node) && value !== 0) first ??= { node, written };
    }
  }
  return first;
}
