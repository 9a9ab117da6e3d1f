/**
 * Runs a part in a child process. Parts that run in parallel need one each: in a shared process, they would
 * wait for each other's checkers and garbage collections, which would inflate their latencies.
 *
 * The child runs the hidden command `glomers part`, and sends its progress as `Note` messages. A note may
 * also be a `Question`, which the parent answers through `sendTask`.
 */

import { fork } from "node:child_process";
import { randomUUID } from "node:crypto";
import { resolve } from "node:path";
import { OptionError } from "@gossip-glomers/engine";
import { createProgram } from "@gossip-glomers/programs/program";
import type { Notify } from "@gossip-glomers/programs/resolve-subject";
import type { PartContext, PartTask } from "@gossip-glomers/runner/parts/task";
import { killMarked, markNodes } from "@gossip-glomers/simulator/node";
import { interruptOnDisconnect, receiveTask, serveOnlyTask } from "../../process/child-side.ts";
import { requestOnlyTask, sendTask } from "../../process/parent-side.ts";
import { notifyOnStderr, toSurroundings } from "../../program/surroundings.ts";
import { TailBuffer } from "../../tail-buffer.ts";
import type { Context } from "../../terminal/context.ts";
import { exitCode } from "../../terminal/exit-code.ts";
import { createErrorResult, type PartResult } from "../part-result.ts";
import type { PartProgress, ProgressListener } from "./part-progress.ts";
import { runPart, toErrorResult } from "./run-part.ts";

interface ChildTask extends PartTask {
  /** Tags the nodes' processes, so that the parent can kill them if the child dies first. */
  readonly mark: string;
}

/**
 * The child's calls to `PartContext.isWorthShrinking` and `waitUntilAlone`. Only the parent knows about the
 * other parts.
 */
type Question = "worth shrinking?" | "alone?";
type Note = PartProgress | Question | { readonly oneTimeNote: string };

/** Forks the child, relays its notes, and returns its result. */
export async function runPartInChild(
  task: PartTask,
  context: Context & PartContext,
  onProgress: ProgressListener,
): Promise<PartResult> {
  const { entryPoint, interruption, directory, watch, isWorthShrinking, waitUntilAlone } = context;
  const childTask: ChildTask = { ...task, mark: randomUUID() };
  const child = fork(entryPoint, ["part"], { cwd: directory, stdio: ["ignore", "ignore", "pipe", "ipc"] });
  const stderrTail = new TailBuffer();
  child.stderr?.setEncoding("utf8").on("data", (text: string) => stderrTail.add(text));
  function onNote(note: Note): void {
    if (note === "worth shrinking?") void isWorthShrinking().then((answer) => sendTask(child, answer));
    else if (note === "alone?") void waitUntilAlone().then(() => sendTask(child, true));
    else if ("oneTimeNote" in note) toSurroundings(context).notify("one-time note", note.oneTimeNote);
    else onProgress(note);
  }
  const end = await requestOnlyTask<ChildTask, Note, PartResult>(child, childTask, onNote, interruption);
  if (end.kind === "finished") {
    const { result } = end;
    const stored = result.kind === "decided" ? result.report : result;
    if ("store" in stored && stored.store !== null) watch?.claimRun(resolve(directory, stored.store));
    return result;
  }

  killMarked(childTask.mark);
  const { code, signal } = end;
  // The child rejected the whole command, as `toErrorResult` would have in this process. Rethrow its message.
  if (code === exitCode.badArguments) throw new OptionError(stderrTail.text.trimEnd());
  // The usual sender of SIGKILL is the kernel's out-of-memory killer.
  const cause =
    signal === "SIGKILL"
      ? "was killed (SIGKILL), perhaps because the machine ran out of memory"
      : `ended without a report, with ${signal ?? `exit code ${code}`}`;
  return createErrorResult(`The process of part ${task.part.id} ${cause}. ${stderrTail.text}`.trimEnd());
}

/** Runs the part inside the child process. */
export async function runPartForParent(context: Context): Promise<void> {
  await serveOnlyTask<ChildTask, Note, PartResult>(async (task, notify) => {
    const stopListening = interruptOnDisconnect(
      context.interruption,
      "interrupted because the table has ended",
    );
    markNodes(task.mark);
    async function ask(question: Question): Promise<boolean> {
      notify(question);
      const answer = await receiveTask<boolean>(context.interruption.signal);
      return answer?.task === true;
    }
    const partContext = {
      ...context,
      isWorthShrinking: () => ask("worth shrinking?"),
      waitUntilAlone: async () => void (await ask("alone?")),
    };
    const notifyUser: Notify = (kind, text) =>
      kind === "one-time note" ? notify({ oneTimeNote: text }) : notifyOnStderr(kind, text);
    // Skip the build command, because the parent has already run it.
    const program = createProgram(task.subject, { ...context, notify: notifyUser });
    return runPart(task, program, partContext, notify).catch(toErrorResult).finally(stopListening);
  });
}
