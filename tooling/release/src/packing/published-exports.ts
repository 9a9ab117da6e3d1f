import type { Manifest } from "./published.ts";

/** Replaces `exports` with those of `publishConfig`, as `pnpm pack` does, and `npm pack` does not. */
export function applyPublishedExports(manifest: Manifest): Manifest {
  const { exports, ...publishConfig } = manifest.publishConfig ?? {};
  return exports === undefined ? manifest : { ...manifest, exports, publishConfig };
}
