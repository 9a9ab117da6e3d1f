/** Defined by the CLI's bundler. */
declare const IS_BUNDLED: true | undefined;

/** The scripts that threads and processes start from. The CLI's `tsup.config.ts` lists their sources. */
type BundledScript = "launcher.js" | "process-thread.js" | "simulation-worker.js" | "watchdog-thread.js";

/**
 * Returns the URL of a script in the CLI's bundle, where it is next to this module. Tests that run the CLI's
 * source in their own process get the script from the CLI's `dist`.
 */
export function locateBundledScript(name: BundledScript): URL {
  const folder = typeof IS_BUNDLED === "undefined" ? "../../../cli/dist" : ".";
  return new URL(`${folder}/${name}`, import.meta.url);
}
