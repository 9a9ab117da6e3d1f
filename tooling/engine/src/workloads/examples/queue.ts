/** A first-in, first-out queue. */
import { defineWorkload, type Json, t } from "../define/index.ts";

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
    initial: [] as readonly Json[],
    // An unanswered enqueue cannot affect the verdict if its value was never dequeued.
    canIgnore(call, history) {
      if (call.type !== "enqueue" || typeof call.request.value === "object") return false;
      return !history.some((other) => other.type === "dequeue" && other.reply?.value === call.request.value);
    },
    step: {
      enqueue: (values, { value }) => ({ state: [...values, value] }),
      dequeue: ([value, ...rest]) =>
        value === undefined ? { error: "empty" } : { state: rest, reply: { value } },
    },
  },
});
