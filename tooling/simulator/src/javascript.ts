/** Runs JavaScript programs as guests. It needs Node, and is an entry point of its own because it is slow to load. */
export { type LoadedJavaScript, loadJavaScript } from "./host/guest/javascript/javascript-guest.ts";
export { compileModule } from "./host/guest/javascript/module-loader.ts";
export { runProcessThread } from "./host/guest/javascript/process-thread.ts";
export {
  type CompiledModule,
  type JavaScriptProgram,
  MODULE_HELPERS,
  PROGRAM_DIRECTORY,
} from "./host/guest/javascript/program.ts";
export { ThreadedGuest } from "./host/guest/javascript/threaded-guest.ts";
