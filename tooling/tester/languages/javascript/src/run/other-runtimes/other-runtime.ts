/**
 * Shims the Deno and Bun globals that a node typically needs. Any other runtime API is reported as
 * unsupported, so that the program is tested as a real process instead of against incomplete shims.
 */
import { posix } from "node:path";
import { createAbortSignal } from "@gossip-glomers/simulator/host";
import type { AbsentApis } from "../absent-apis.ts";
import type { BuiltinModules } from "../builtin-modules.ts";
import type { ProcessParts } from "../process.ts";
import type { OtherRuntime } from "../program.ts";
import { REASONS } from "../unsupported.ts";
import { createBun, extendConsole } from "./bun.ts";
import { createDeno } from "./deno.ts";

/** The globals that Deno or Bun has, and that virtual time may lack. */
const OTHER_GLOBALS = [
  "Bun",
  "CloseEvent",
  "Deno",
  "ErrorEvent",
  "Temporal",
  "URLPattern",
  "Worker",
  "__dirname",
  "__filename",
  "addEventListener",
  "alert",
  "caches",
  "close",
  "confirm",
  "dispatchEvent",
  "localStorage",
  "navigator",
  "prompt",
  "removeEventListener",
  "reportError",
  "require",
  "self",
  "sessionStorage",
  "window",
];

const OTHER_SCOPE = Object.fromEntries(OTHER_GLOBALS.map((name) => [name, true]));

/** The ways in which the runtime's loader differs from that of Node. */
export interface RuntimeModules {
  /** Its built-in modules besides those of Node. */
  readonly builtins: ReadonlyMap<string, unknown>;
  /** Returns the `import.meta` of a module. */
  extendMeta(meta: { readonly filename: string; readonly dirname: string }): object;
  /**
   * Called when user code imports a module missing from our build. Real Deno or Bun might find that module.
   */
  noteMissing(specifier: string): void;
}

export type InstallRuntime = (
  global: typeof globalThis,
  parts: ProcessParts,
  builtins: BuiltinModules,
) => RuntimeModules;

export function prepareOtherRuntime({ name, usesApi }: OtherRuntime, absentApis: AbsentApis): InstallRuntime {
  return (global, parts, { timers, globals }) => {
    const { unsupported } = parts;
    const process: NodeJS.Process = Object(globals.process);
    const api = name === "Deno" ? createDeno(parts, process) : createBun(parts, process, timers);
    // Define `Deno` or `Bun` only if the program requires it. A program that merely checks for the global
    // then uses its Node fallback.
    if (usesApi) Reflect.set(global, name, api);
    if (name === "Bun") extendConsole(globals.console, parts);
    // Deno and Bun follow the web standard, which drops a delay's fraction instead of rejecting it.
    global.AbortSignal = createAbortSignal(timers, Math.trunc);
    absentApis.watch(global, OTHER_SCOPE, "", unsupported);
    // Deno and Bun have `Math.sumPrecise`, but Node does not.
    absentApis.watch(global.Math, { sumPrecise: true }, "Math.", unsupported);
    return {
      builtins: new Map(name === "Bun" ? [["bun", toModule(api)]] : []),
      extendMeta(meta) {
        const resolve = () => unsupported.abort("import.meta.resolve", REASONS.missing);
        if (name === "Deno") return { ...meta, resolve };
        const { filename, dirname } = meta;
        return {
          ...meta,
          resolve,
          path: filename,
          dir: dirname,
          file: posix.basename(filename),
          env: process.env,
        };
      },
      noteMissing(specifier) {
        // Abort only if the program requires Deno or Bun. A portable program may just be probing for an
        // optional package.
        if (usesApi) unsupported.abort(`the module "${specifier}"`, REASONS.missing);
      },
    };
  };
}

/** Wraps `api` as an ES module. Its members become named exports, and `api` itself is the default export. */
function toModule(api: object): object {
  const own = { __esModule: true, default: api };
  return new Proxy(api, { get: (_, key) => Reflect.get(Object.hasOwn(own, key) ? own : api, key) });
}
