/**
 * The set of visited states.
 *
 * Nodes are deterministic, so a state is identified by each node's sequence of inputs and by the messages in
 * flight, without inspecting any memory. This also merges independent events: two messages to different nodes
 * lead to the same state in either order.
 */
export class StateSet {
  /** Interns histories: maps a history's id and its next event to the id of the extended history. */
  readonly #historyIds = new Map<string, number>();
  readonly #states = new Set<string>();

  get count(): number {
    return this.#states.size;
  }

  /** Returns the id of a history with `event` appended. The empty history has the id 0. */
  extendHistory(historyId: number, event: string): number {
    const key = `${historyId} ${event}`;
    const known = this.#historyIds.get(key);
    if (known !== undefined) return known;
    const id = this.#historyIds.size + 1;
    this.#historyIds.set(key, id);
    return id;
  }

  /** Adds a state, and returns whether it is new. */
  add(historyIdByNode: ReadonlyMap<string, number>, inFlight: readonly string[]): boolean {
    const state = JSON.stringify([[...historyIdByNode].sort(), inFlight.toSorted()]);
    if (this.#states.has(state)) return false;
    this.#states.add(state);
    return true;
  }
}
