/**
 * Runs code in a worker thread whose event loop is blocked.
 *
 * A message would wait for the event loop forever. V8's inspector instead interrupts running code, as it does
 * when a debugger pauses. The session stays inside this process, and opens no port.
 */
import { isMainThread } from "node:worker_threads";

/**
 * Asks the worker to evaluate `expression`, without waiting for it. Does nothing if Node has no inspector.
 *
 * @param name - the `name` that the worker was created with
 * @returns a function that closes the inspector's session
 */
export async function interruptWorker(name: string, expression: string): Promise<() => void> {
  try {
    const { Session } = await import("node:inspector");
    const session = new Session();
    // Only the main thread's inspector lists workers, and a test runner may call this from another thread.
    if (isMainThread) session.connect();
    else session.connectToMainThread();
    session.on("NodeWorker.attachedToWorker", ({ params: { sessionId, workerInfo } }) => {
      if (!workerInfo.title.endsWith(name)) return;
      const message = JSON.stringify({ id: 1, method: "Runtime.evaluate", params: { expression } });
      session.post("NodeWorker.sendMessageToWorker", { sessionId, message });
    });
    session.post("NodeWorker.enable", { waitForDebuggerOnStart: false });
    return () => session.disconnect();
  } catch {
    return () => {};
  }
}
