/**
 * An inter-process lock on the cache, so that only one installation runs at a time.
 *
 * The lock is a folder whose modification time the holder refreshes as a heartbeat. The lock of a killed
 * process goes stale and is taken over.
 */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { lock } from "proper-lockfile";
import { errorCode, InstallError } from "./install-error.ts";

/** Decoding one bzip2 block can delay the heartbeat by half a second. This timeout is far longer. */
export const STALE_LOCK_MS = 20_000;
export const LOCK_NAME = ".lock";
const HEARTBEAT_INTERVAL_MS = 4_000;
const POLL_INTERVAL_MS = 250;

export interface LockOptions {
  readonly signal: AbortSignal;
  /** Sleeps. Rejects immediately on interruption. */
  pause(ms: number): Promise<void>;
  /** Called once if another process has the lock. */
  onWait(): void;
}

/**
 * Runs `work` while holding the lock on `folder`.
 *
 * @param work - its signal is aborted on interruption, or when the lock is lost
 */
export async function withLock<T>(
  folder: string,
  { signal, pause, onWait }: LockOptions,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  await mkdir(folder, { recursive: true });
  const lost = new AbortController();
  const options = {
    lockfilePath: join(folder, LOCK_NAME),
    stale: STALE_LOCK_MS,
    update: HEARTBEAT_INTERVAL_MS,
    // The lock is compromised if, for example, another process took it over while this one was suspended.
    onCompromised: () => lost.abort(new InstallError("another installation has taken over; run it again")),
  };
  for (let isFirst = true; ; isFirst = false) {
    signal.throwIfAborted();
    const release = await lock(folder, options).catch((error: unknown) => {
      if (errorCode(error) !== "ELOCKED") throw error;
    });
    if (release !== undefined) {
      // Ignore a failure to release the lock, which only means that it was lost.
      return work(AbortSignal.any([signal, lost.signal])).finally(() => release().catch(() => {}));
    }
    if (isFirst) onWait();
    await pause(POLL_INTERVAL_MS);
  }
}
