/** The JavaScript recorder. It also runs in a browser, if the bundler supplies `types` of `node:util`. */
export { createHooks, HOOKS_GLOBAL } from "./javascript/record/hooks.ts";
export { instrumentScript } from "./javascript/record/instrument.ts";
export { recordInput } from "./javascript/record/record-input.ts";
export { ScriptRecorder } from "./javascript/record/script-recorder.ts";
export { printComparedEvents } from "./record/compared-events.ts";
export { Recorder } from "./record/recorder.ts";
