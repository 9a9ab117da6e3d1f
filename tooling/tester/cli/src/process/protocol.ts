/**
 * The protocol between `glomers` and the child processes that it forks of itself, over Node's IPC channel.
 *
 * The parent sends a task. The child sends any number of notes, and then one result. A signal cancels the task.
 * Either side ends the conversation by disconnecting. All messages must survive JSON.
 */
export interface TaskMessage<Task> {
  readonly task: Task;
}

export type ChildMessage<Note, Result> =
  { readonly kind: "note"; readonly note: Note } | { readonly kind: "result"; readonly result: Result };

/**
 * Makes `glomers` act as the child process for watch mode. This flag must be the first argument, followed by
 * the command to rerun.
 */
export const WATCH_CHILD_FLAG = "--run-for-watch";
