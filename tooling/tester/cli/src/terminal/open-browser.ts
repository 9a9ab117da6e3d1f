/** Opens reports in the user's browser. */
import { once } from "node:events";
import { getCliName } from "@gossip-glomers/runner/cli-name";

/**
 * How long to wait for the launcher to fail. It exits quickly if it finds no browser, so if it is still
 * running after this time, we assume that it succeeded.
 */
const LAUNCHER_TIMEOUT_MS = 3000;

/**
 * Opens a file or URL, unless the machine has no display or BROWSER is `none`.
 *
 * @returns null on success, and otherwise advice for the user
 */
export async function openBrowser(target: string): Promise<string | null> {
  if (await tryToOpen(target)) return null;
  return `Could not open a browser. Open the address yourself, or run ${getCliName()} serve.`;
}

async function tryToOpen(target: string): Promise<boolean> {
  const { BROWSER, DISPLAY, WAYLAND_DISPLAY, WSL_DISTRO_NAME } = process.env;
  // Without a display, xdg-open would start a text browser in this terminal.
  const hasDisplay = process.platform !== "linux" || DISPLAY || WAYLAND_DISPLAY || WSL_DISTRO_NAME;
  if (BROWSER === "none" || !hasDisplay) return false;
  try {
    const { default: open } = await import("open");
    const launcher = await open(target);
    // `open` detaches the launcher. Keep this process alive while it waits for the exit code.
    launcher.ref();
    const exited = once(launcher, "exit", { signal: AbortSignal.timeout(LAUNCHER_TIMEOUT_MS) }).then(
      ([code]): unknown => code,
      () => 0,
    );
    const code = launcher.exitCode ?? (await exited);
    launcher.unref();
    return code === 0;
  } catch {
    return false;
  }
}
