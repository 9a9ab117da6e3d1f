/** For a thread that records a module which exports a server. Such a module is no guest, but its code is the same. */
export { createHooks, HOOKS_GLOBAL, ScriptRecorder } from "./javascript/record/hooks.ts";
export { Recorder } from "./record/recorder.ts";
export { recordExecutions } from "./worker/record-run.ts";
