import { vi } from "vitest";

/** A crash plan delays links whether or not they carry messages, and `simulate` would warn about each idle one. */
export function muteWarnings(): void {
  vi.spyOn(process.stderr, "write").mockReturnValue(true);
}
