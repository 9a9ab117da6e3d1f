/** Adds `AbortSignal.any` to Node 20.0 to 20.2. Each thread that runs tests imports this file. */

/**
 * Each source signal gets a single listener for all its dependants, because Node warns of a leak above ten
 * listeners.
 */
const dependants = new WeakMap<AbortSignal, Set<AbortController>>();

export function combineSignals(signals: readonly AbortSignal[]): AbortSignal {
  const aborted = signals.find((signal) => signal.aborted);
  if (aborted !== undefined) return AbortSignal.abort(aborted.reason);
  const controller = new AbortController();
  for (const signal of signals) getDependants(signal).add(controller);
  return controller.signal;
}

function getDependants(source: AbortSignal): Set<AbortController> {
  const known = dependants.get(source);
  if (known !== undefined) return known;
  const controllers = new Set<AbortController>();
  dependants.set(source, controllers);
  source.addEventListener("abort", () => {
    for (const controller of controllers) controller.abort(source.reason);
  });
  return controllers;
}

AbortSignal.any ??= combineSignals;
