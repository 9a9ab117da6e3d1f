import type { Invariants, ObservedMessage } from "../../src/simulate/api.ts";

// biome-ignore lint/style/noDefaultExport: a file of invariants has a default export
export default {
  "at most one leader in a term": () => {
    const firstByTerm = new Map<unknown, ObservedMessage>();
    return (event) => {
      if (event.kind !== "send" || event.message.body.type !== "heartbeat") return;
      const { message } = event;
      const first = firstByTerm.get(message.body.term) ?? message;
      firstByTerm.set(message.body.term, first);
      if (first.src === message.src) return;
      const text = `${first.src} and ${message.src} both lead term ${message.body.term}.`;
      return { text, messages: [first, message] };
    };
  },
} satisfies Invariants;
