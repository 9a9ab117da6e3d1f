import { symlinkSync } from "node:fs";

/** Linux reports EPERM on exFAT, as Windows does for an ordinary account. Network and FUSE mounts report the others. */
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
