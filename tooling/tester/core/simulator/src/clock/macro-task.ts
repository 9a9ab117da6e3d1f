type Scheduler = (task: () => void) => void;

/**
 * The maximum number of tasks per `MessageChannel` message. The thread handles no other events during a
 * batch.
 */
const TASKS_PER_MESSAGE = 64;

/**
 * Runs `task` on an empty stack, after all pending microtasks. Browsers have no `setImmediate`, and a
 * `MessageChannel` is the fastest alternative there. The global is captured at load time, because
 * virtual-time runs replace it.
 */
export const macroTask: Scheduler =
  typeof setImmediate === "function" ? setImmediate : createMessageChannelScheduler(new MessageChannel());

/** The part of a `MessageChannel` that the scheduler uses. */
export interface Channel {
  readonly port1: { addEventListener(type: "message", listener: () => void): void; start(): void };
  readonly port2: { postMessage(message: null): void };
}

/**
 * Runs many tasks per message to save memory. In Chromium, each message leaves hundreds of bytes that only a
 * full garbage collection frees, and a long run has a million tasks.
 *
 * Each task runs in a separate listener, because a browser drains the microtasks after each listener ("clean
 * up after running script" in the HTML standard). In a runtime that skips this step, the next task waits for
 * the next message.
 */
export function createMessageChannelScheduler({ port1, port2 }: Channel): Scheduler {
  const tasks: (() => void)[] = [];
  const resolved = Promise.resolve();
  let isMessagePending = false;
  let areMicrotasksDrained = true;

  function markDrained(): void {
    areMicrotasksDrained = true;
  }

  function runNextTask(): void {
    const task = areMicrotasksDrained ? tasks.shift() : undefined;
    if (task === undefined) return;
    areMicrotasksDrained = false;
    void resolved.then(markDrained);
    task();
  }

  function requestMessage(): void {
    if (isMessagePending || tasks.length === 0) return;
    isMessagePending = true;
    port2.postMessage(null);
  }

  // Create a new closure each time, because a port ignores duplicate listeners.
  for (let i = 0; i < TASKS_PER_MESSAGE; i++) port1.addEventListener("message", () => runNextTask());
  port1.addEventListener("message", () => {
    isMessagePending = false;
    requestMessage();
  });
  port1.start();

  return (task) => {
    tasks.push(task);
    requestMessage();
  };
}
