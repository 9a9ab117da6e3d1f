/**
 * The worker runs a learner's code in the engine (`run.ts`), notes which line sent each message (`lines.ts`), stops loops and floods, and
 * rewords the verdict for JavaScript (`words.ts`).
 *
 * It is apart from the page, so that code that never returns can be ended. The page starts this as a worker from a `data:`
 * address, which has an origin of its own: whoever wrote the code, it finds no storage and no other page there, and the policy of the
 * page forbids all connections.
 */

import type { Order, Outcome } from "./outcome.ts";
import { crash } from "./own-error.ts";
import { run } from "./run.ts";
import { judgeStored, type StoredOrder } from "./stored.ts";

export type Request = (Order | StoredOrder) & { readonly id: number };

export interface Reply {
  readonly id: number;
  readonly outcome: Outcome;
}

// Each worker has a `name`, an empty one. Whoever forgets to declare theirs would never hear of it.
Reflect.deleteProperty(globalThis, "name");

/** Answers the request that is being served. Only the first answer counts. */
let reply: (outcome: Outcome) => void = () => {};
/** The code that is being run. */
let running = "";

addEventListener("message", async ({ data: { id, ...order } }: MessageEvent<Request>) => {
  let isOpen = true;
  reply = (outcome) => {
    if (isOpen) postMessage({ id, outcome } satisfies Reply);
    isOpen = false;
  };
  try {
    if ("files" in order) return reply(judgeStored(order));
    running = order.code;
    const outcome = await run(order, reply);
    const line = "headline" in outcome && outcome.line === null ? await misspeltLine(order.code) : null;
    reply(line === null ? outcome : { ...outcome, line, isUnfinished: true });
  } catch (error) {
    reply(crash(error instanceof Error ? (error.stack ?? error.message) : String(error)));
  }
});

/**
 * What is no JavaScript, but was taken for it so far: an `await` in a function that is not async, a name that is declared twice. Where it
 * stands is in no exception, but browsers say it of a script that they could not read. The script only makes a function.
 */
function misspeltLine(code: string): Promise<number | null> {
  return new Promise((found) => {
    addEventListener(
      "error",
      (event) => {
        event.preventDefault();
        found(event.lineno);
      },
      { once: true },
    );
    setTimeout(`(function(){${code}\n})`);
    setTimeout(() => found(null), 50);
  });
}

addEventListener("unhandledrejection", (event) => {
  event.preventDefault();
  const { reason } = event;
  // Node would exit here.
  const { headline, ...rest } = crash(
    reason instanceof Error ? (reason.stack ?? reason.message) : String(reason),
  );
  const unanswered = /^RpcError: timeout .*?: rpc (\S+) to (\S+): /.exec(headline);
  if (unanswered === null) return reply({ headline: `Unhandled rejected promise: ${headline}`, ...rest });
  // A timer rejects the promise, so its stack has no line of the node.
  const calls = running.split("\n").flatMap((text, at) => (text.includes("node.rpc(") ? at + 1 : []));
  reply({
    headline: `No reply to “${unanswered[1]}” came from ${unanswered[2]} in time, and nothing caught the error.`,
    because:
      "node.rpc throws if no reply comes, even on a retry. Catch the error, and call your function again from there.",
    line: calls.length === 1 ? (calls[0] ?? null) : null,
  });
});
