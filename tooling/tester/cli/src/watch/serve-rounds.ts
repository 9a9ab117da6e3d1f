/** The runner process for watch mode. It repeats one command whenever its parent requests a round. */

import { interruptOnDisconnect, receiveTask, sendToParent } from "../process/child-side.ts";
import type { Context, Output } from "../terminal/context.ts";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";
import { WatchSession } from "../terminal/watch-session.ts";

/**
 * Replace a runner that uses more memory than this, because a long run can leave hundreds of megabytes
 * allocated.
 */
const MAX_KEPT_BYTES = 600 * 2 ** 20;

/** The rows that interactive watch mode reserves below a report, for earlier verdicts and the prompt. */
const PROMPT_ROWS = 4;

export interface RoundTask {
  readonly hasKeys: boolean;
}

export type RunnerNote = { readonly kind: "started" } | { readonly kind: "stored"; readonly folder: string };

export interface RoundEnd {
  readonly code: number;
  readonly reportedPartId: string | null;
  readonly wasInterrupted: boolean;
  /** Whether this process can be reused for the next round. */
  readonly isReusable: boolean;
}

/** Resolves when the parent process disconnects, or when a signal arrives between rounds. */
export async function serveWatchRounds(
  context: Context,
  runCommand: (context: Context) => Promise<ExitCode>,
): Promise<ExitCode> {
  const { interruption } = context;
  const notify = (note: RunnerNote): void => void sendToParent({ kind: "note", note });
  const watch = new WatchSession((folder) => notify({ kind: "stored", folder }));
  const output = createRoundOutput(context, watch);
  interruptOnDisconnect(interruption, "interrupted because the watch has ended");
  notify({ kind: "started" });
  while (true) {
    const message = await receiveTask<RoundTask>(interruption.signal);
    if (message === null) break;
    watch.hasKeys = message.task.hasKeys;
    watch.reportedPartId = null;
    const code = await runCommand({ ...context, output, watch });
    const { cause } = interruption;
    const isCancelled = cause?.code === exitCode.terminated;
    const isReusable =
      (cause === null || isCancelled) && !watch.hasStaleModules && process.memoryUsage.rss() < MAX_KEPT_BYTES;
    watch.reclaimWorker();
    if (isCancelled) interruption.reset();
    const { reportedPartId } = watch;
    const result: RoundEnd = { code, reportedPartId, wasInterrupted: cause !== null, isReusable };
    // Do not await the send, or the next task could arrive before we listen for it.
    void sendToParent({ kind: "result", result });
  }
  return interruption.cause?.code ?? exitCode.valid;
}

function createRoundOutput({ output, interruption }: Context, watch: WatchSession): Output {
  // Mute a cancelled round, whose report would describe outdated code.
  const isMuted = (): boolean => interruption.cause !== null;
  return {
    interactive: output.interactive,
    colours: output.colours,
    get columns() {
      return output.columns;
    },
    get rows() {
      return watch.hasKeys && output.rows !== undefined ? output.rows - PROMPT_ROWS : output.rows;
    },
    print: (text) => (isMuted() ? output.status(null) : output.print(text)),
    printError: (text) => (isMuted() ? output.status(null) : output.printError(text)),
    status: (text) => output.status(isMuted() ? null : text),
    printWorkflowCommand: output.printWorkflowCommand,
    clearScreen: output.clearScreen,
  };
}
