/** A first-in, first-out queue. */
import { defineWorkload, type Json, t } from "../define/index.ts";

/** An immutable linked list. Unlike an array, it can grow and shrink without being copied. */
type List = { readonly value: Json; readonly rest: List } | null;

/** Okasaki's batched queue: `front` has the oldest value first, and `back` has the newest first. */
type Queue = { readonly front: List; readonly back: List };

function reverse(list: List): List {
  let reversed: List = null;
  for (let cell = list; cell !== null; cell = cell.rest) reversed = { value: cell.value, rest: reversed };
  return reversed;
}

/** Prints the values, oldest first. Equal queues may be split differently, but they print the same. */
function print({ front, back }: Queue): string {
  const values: string[] = [];
  for (const list of [front, reverse(back)]) {
    for (let cell = list; cell !== null; cell = cell.rest) values.push(JSON.stringify(cell.value));
  }
  return `[${values.join(", ")}]`;
}

/** Caches the dequeued values, so that `canIgnore` does not search the whole history for each timeout. */
const dequeuedByHistory = new WeakMap<object, ReadonlySet<Json | undefined>>();

export default defineWorkload({
  name: "queue",
  messages: {
    enqueue: { request: { value: t.json } },
    dequeue: { reply: { value: t.json }, errors: { empty: 22 } },
  },
  // Favour dequeues, because every queued value multiplies the number of orderings to check.
  generate: ({ random, index }) =>
    random.float() < 0.4 ? { type: "enqueue", value: index } : { type: "dequeue" },
  // A lost value shows only when the queue is drained.
  final({ client, history }) {
    const enqueued = history.filter(({ type, outcome }) => type === "enqueue" && outcome !== "fail").length;
    const dequeued = history.filter(({ type, outcome }) => type === "dequeue" && outcome === "ok").length;
    const count = client === 0 ? Math.max(enqueued - dequeued, 0) + 1 : 0;
    return Array.from({ length: count }, () => ({ type: "dequeue" }));
  },
  model: {
    initial: { front: null, back: null } as Queue,
    fingerprint: print,
    describeState: print,
    // An unanswered enqueue cannot affect the verdict if its value was never dequeued.
    canIgnore(call, history) {
      if (call.type !== "enqueue" || typeof call.request.value === "object") return false;
      let dequeued = dequeuedByHistory.get(history);
      if (dequeued === undefined) {
        dequeued = new Set(
          history.map((other) => (other.type === "dequeue" ? other.reply?.value : undefined)),
        );
        dequeuedByHistory.set(history, dequeued);
      }
      return !dequeued.has(call.request.value);
    },
    step: {
      enqueue: ({ front, back }, { value }) => ({ state: { front, back: { value, rest: back } } }),
      dequeue(queue) {
        const { front, back } = queue.front === null ? { front: reverse(queue.back), back: null } : queue;
        if (front === null) return { error: "empty" };
        return { state: { front: front.rest, back }, reply: { value: front.value } };
      },
    },
  },
});
