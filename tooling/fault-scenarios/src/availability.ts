/**
 * Checks that a node never waits for another one: in virtual time, it must reply at the instant of the request.
 *
 * The library makes one exception, in `protocol/src/node/deadline/held-requests.ts`. It may briefly hold the first
 * request after a silence of nearly a client's timeout, to find out whether that client has given up.
 */
import assert from "node:assert/strict";

const MIN_SILENCE_MS = 4_900;
const HOLD_MS = 5;

export class AvailabilityCheck {
  readonly #world: { readonly now: number };
  readonly #lastRequestAt = new Map<string, number>();

  constructor(world: { readonly now: number }) {
    this.#world = world;
  }

  async expectNoWait<Reply>(nodeId: string, request: () => Promise<Reply>): Promise<Reply> {
    const startedAt = this.#world.now;
    const silenceMs = startedAt - (this.#lastRequestAt.get(nodeId) ?? 0);
    this.#lastRequestAt.set(nodeId, startedAt);
    const reply = await request();
    const { now } = this.#world;
    const wasHeld = silenceMs > MIN_SILENCE_MS && now === startedAt + HOLD_MS;
    assert(now === startedAt || wasHeld, `${nodeId} must stay available, but waited ${now - startedAt} ms`);
    return reply;
  }
}
