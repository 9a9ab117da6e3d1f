import { pathToFileURL } from "node:url";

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
