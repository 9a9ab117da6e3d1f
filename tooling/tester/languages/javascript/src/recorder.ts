/** The JavaScript recorder. It also runs in a browser, if the bundler supplies `types` of `node:util`. */

export { printComparedEvents } from "@gossip-glomers/host/record/compared-events";
export { Recorder } from "@gossip-glomers/host/record/recorder";
export { createHooks, HOOKS_GLOBAL } from "./record/hooks.ts";
export { instrumentScript } from "./record/instrument.ts";
export { recordInput } from "./record/record-input.ts";
export { ScriptRecorder } from "./record/script-recorder.ts";
