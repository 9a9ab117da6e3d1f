import { closeSync, openSync, readSync } from "node:fs";

/** Reads the first bytes of a file, as UTF-8. */
export function readHead(path: string, maxBytes: number): string {
  const file = openSync(path, "r");
  try {
    const buffer = Buffer.alloc(maxBytes);
    return buffer.toString("utf8", 0, readSync(file, buffer));
  } finally {
    closeSync(file);
  }
}
