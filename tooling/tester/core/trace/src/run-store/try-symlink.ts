import { symlinkSync } from "node:fs";

/**
 * Error codes that mean symlinks are unsupported. EPERM comes from exFAT on Linux and from unprivileged
 * Windows accounts, and the others from network and FUSE mounts.
 */
const UNSUPPORTED_CODES: readonly unknown[] = ["EPERM", "ENOTSUP", "EOPNOTSUPP", "ENOSYS"];

/** Creates a symbolic link. Returns false if the file system or the account does not allow links. */
export function trySymlink(target: string, path: string): boolean {
  try {
    symlinkSync(target, path);
    return true;
  } catch (error) {
    if (error instanceof Error && "code" in error && UNSUPPORTED_CODES.includes(error.code)) return false;
    throw error;
  }
}
