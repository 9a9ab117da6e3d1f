/** Defined by the CLI's bundler. */
declare const IS_BUNDLED: true | undefined;

/** The scripts that threads and processes start from. The CLI's `tsup.config.ts` lists their sources. */
type BundledScript = "launcher.js" | "process-thread.js" | "simulation-worker.js" | "watchdog-thread.js";

/** Returns the URL of a script in the CLI's bundle. */
export function locateBundledScript(name: BundledScript): URL {
  return locateInBundle(name);
}

/** Returns the URL of the file in which the CLI's bundle stores a hash of itself. */
export function locateBuildId(): URL {
  return locateInBundle("build-id.txt");
}

/**
 * The bundle's files are next to this module. Tests that run the CLI's source in their own process name the
 * bundle's folder in `GLOMERS_TEST_BUNDLE_URL`.
 */
function locateInBundle(name: string): URL {
  const testBundle = typeof IS_BUNDLED === "undefined" ? process.env.GLOMERS_TEST_BUNDLE_URL : undefined;
  return new URL(name, testBundle ?? import.meta.url);
}
