/** Opens reports in the user's browser. */
import { once } from "node:events";
import { pathToFileURL } from "node:url";
import { getCliName } from "../cli/cli-name.ts";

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

/** Returns a `file:` URL that the user's browser can open. Terminals make it clickable. */
export function toBrowserUrl(path: string, env: NodeJS.ProcessEnv = process.env): string {
  const { href, pathname } = pathToFileURL(path);
  if (!env.WSL_DISTRO_NAME) return href;
  // Under WSL, the browser runs on Windows. There, /mnt/c is drive C:, and all else is a network share.
  const [, drive, pathOnDrive] = /^\/mnt\/([a-z])(\/.*)/.exec(pathname) ?? [];
  if (drive !== undefined) return `file:///${drive.toUpperCase()}:${pathOnDrive}`;
  // Use five slashes, because both Chrome and Firefox accept this form for a network share.
  return `file://///wsl$/${env.WSL_DISTRO_NAME}${pathname}`;
}
