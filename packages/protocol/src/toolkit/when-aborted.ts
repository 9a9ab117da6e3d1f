/**
 * Shares one `abort` listener among all subscribers of a signal. Node searches a signal's listeners whenever one
 * is added or removed, which would take quadratic time when many pending RPCs share a signal.
 *
 * Invariant: a signal has our listener exactly while it has subscribers.
 */

interface Subscriptions {
  readonly callbacks: Set<() => void>;
  readonly listener: () => void;
}

const bySignal = /* @__PURE__ */ new WeakMap<AbortSignal, Subscriptions>();

/**
 * Calls `callback` when `signal` is aborted, and returns a function that unsubscribes. The signal must not
 * be aborted already.
 */
export function whenAborted(signal: AbortSignal, callback: () => void): () => void {
  const { callbacks, listener } = bySignal.get(signal) ?? addListener(signal);
  // The wrapper gives each subscription its own identity, so the same callback can subscribe twice.
  const subscription = (): void => callback();
  callbacks.add(subscription);
  return () => {
    const wasSubscribed = callbacks.delete(subscription);
    if (!wasSubscribed || callbacks.size > 0) return;
    signal.removeEventListener("abort", listener);
    bySignal.delete(signal);
  };
}

function addListener(signal: AbortSignal): Subscriptions {
  const callbacks = new Set<() => void>();
  const listener = (): void => {
    bySignal.delete(signal);
    const snapshot = [...callbacks];
    callbacks.clear();
    for (const callback of snapshot) callback();
  };
  const subscriptions = { callbacks, listener };
  bySignal.set(signal, subscriptions);
  signal.addEventListener("abort", listener, { once: true });
  return subscriptions;
}
