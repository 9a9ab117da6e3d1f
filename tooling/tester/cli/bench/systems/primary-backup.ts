/**
 * A primary-backup store for `lin-kv`, with view changes modelled on Liskov and Cowling's "Viewstamped
 * Replication Revisited". It replicates snapshots instead of a log, and keeps its state on disk.
 *
 * The nodes take turns as primary, one per view. The primary executes a request, sends its state to the backups,
 * and replies once a majority has that state. To start a view, its primary makes a majority leave the earlier
 * views, and adopts their newest snapshot, which therefore includes every acknowledged request.
 */
import {
  forwardError,
  isRpcError,
  type Json,
  linKvWorkload,
  message,
  type Node,
  RpcError,
} from "@gossip-glomers/protocol";
import { runServer } from "@gossip-glomers/protocol/stdio";
import { openLog } from "./write-ahead-log.ts";

const HEARTBEAT_MS = 200;
const VIEW_TIMEOUT_MS = 500;

interface Snapshot {
  /** The view whose primary created this snapshot. */
  readonly view: number;
  readonly writeCount: number;
  readonly values: Readonly<Record<string, Json>>;
}

/** A read has only a key. A write adds `to`, and a compare-and-set adds `from` as well. */
interface Operation {
  readonly key: Json;
  readonly from?: Json;
  readonly to?: Json;
}

/** The key's value before the operation. */
interface Result {
  readonly value: Json;
}

const viewChange = message<{ view: number }, { view: number; snapshot: Snapshot }>("view_change");
const update = message<{ snapshot: Snapshot }, { view: number }>("update");
const forward = message<{ view: number; id: string; operation: Operation }, Result>("forward");

function isNewer(a: Snapshot, b: Snapshot): boolean {
  return a.view === b.view ? a.writeCount > b.writeCount : a.view > b.view;
}

function serve(node: Node): void {
  let view = 0;
  let snapshot: Snapshot = { view: 0, writeCount: 0, values: {} };
  /** Null during a view change and after a restart, so a restarted primary has to start a new view. */
  let primary: string | null = null;
  let lastHeardMs = node.runtime.now();
  /** The results of the requests that backups have forwarded in this view, by request ID. */
  const results = new Map<string, Promise<Result>>();

  const saveView = openLog<number>("views", (saved) => {
    view = saved;
  });
  const saveSnapshot = openLog<Snapshot>("snapshots", (saved) => {
    snapshot = saved;
  });

  function observeView(observed: number): void {
    if (observed <= view) return;
    saveView(observed);
    primary = null;
    lastHeardMs = node.runtime.now();
    results.clear();
  }

  /** Returns the options for a quorum of backups that are in the given view, and form a majority with this node. */
  function requireMajorityIn(expectedView: number) {
    return {
      count: Math.ceil(node.peers.length / 2),
      accept(reply: { view: number }): boolean {
        observeView(reply.view);
        return reply.view === expectedView;
      },
    };
  }

  async function startView(newView: number): Promise<void> {
    observeView(newView);
    const replies = await node.quorum(node.peers, viewChange, { view }, requireMajorityIn(view));
    if (view !== newView) return;
    let newest = snapshot;
    for (const reply of replies.values()) {
      if (isNewer(reply.snapshot, newest)) newest = reply.snapshot;
    }
    saveSnapshot({ ...newest, view });
    primary = node.id;
    await replicate();
  }

  async function replicate(): Promise<void> {
    await node.quorum(node.peers, update, { snapshot }, requireMajorityIn(view));
  }

  async function execute({ key, from, to }: Operation): Promise<Result> {
    const name = JSON.stringify(key);
    const value = snapshot.values[name] ?? null;
    if (to !== undefined && (from === undefined || from === value)) {
      saveSnapshot({ view, writeCount: snapshot.writeCount + 1, values: { ...snapshot.values, [name]: to } });
    }
    // Reads wait for a majority too, because another primary may have taken over.
    await replicate();
    return { value };
  }

  async function submit(operation: Operation): Promise<Result> {
    if (primary === null) throw RpcError.temporarilyUnavailable("no primary is known");
    if (primary === node.id) return execute(operation);
    return node
      .rpc(primary, forward, { view, id: `${node.id}-${node.runtime.random()}`, operation })
      .catch(forwardError);
  }

  /** Sends a heartbeat, or takes over from a silent primary. The next node in turn has the shortest timeout. */
  async function tick(): Promise<void> {
    if (primary === node.id) return replicate();
    let ownView = view + 1;
    while (node.nodeIds[ownView % node.nodeIds.length] !== node.id) ownView += 1;
    if (node.runtime.now() - lastHeardMs > (ownView - view) * VIEW_TIMEOUT_MS) await startView(ownView);
  }

  node.every(HEARTBEAT_MS, () => {
    // Do not await the tick, because a slow quorum must not delay the next heartbeat.
    tick().catch((error) => {
      if (!isRpcError(error)) throw error;
    });
  });

  node.on(viewChange, (request) => {
    observeView(request.view);
    return { view, snapshot };
  });

  node.on(update, ({ snapshot: received }, { src }) => {
    if (received.view < view) return { view };
    observeView(received.view);
    primary = src;
    lastHeardMs = node.runtime.now();
    if (isNewer(received, snapshot)) saveSnapshot(received);
    return { view: received.view };
  });

  node.on(forward, (request) => {
    // The error is indefinite, because this node may have executed a copy of the request before the view ended.
    if (primary !== node.id || request.view !== view) throw RpcError.crash("the view has ended");
    const result = results.get(request.id) ?? execute(request.operation);
    results.set(request.id, result);
    return result;
  });

  node.serve(linKvWorkload, {
    async read({ key }) {
      const { value } = await submit({ key });
      if (value === null) throw RpcError.keyDoesNotExist("no such key");
      return { value };
    },
    async write({ key, value }) {
      await submit({ key, to: value });
    },
    async cas({ key, from, to }) {
      const { value } = await submit({ key, from, to });
      if (value === null) throw RpcError.keyDoesNotExist("no such key");
      if (value !== from) throw RpcError.preconditionFailed("the key has another value");
    },
  });
}

runServer((node) => {
  node.onInit(() => serve(node));
});
