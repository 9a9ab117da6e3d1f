import { existsSync, mkdirSync, mkdtempSync, rmSync, utimesSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { type LockOptions, STALE_LOCK_MS, withLock } from "./lock.ts";

let folder: string;
let waited: number;
beforeEach(() => {
  folder = join(mkdtempSync(join(tmpdir(), "glomers-lock-")), "cache");
  waited = 0;
});
afterEach(() => {
  rmSync(join(folder, ".."), { recursive: true });
});

function lockOptions(overrides: Partial<LockOptions> = {}): LockOptions {
  return {
    signal: new AbortController().signal,
    pause: async () => {
      await setImmediate();
    },
    onWait: () => {
      waited += 1;
    },
    ...overrides,
  };
}

describe("a lock", () => {
  it("admits one holder at a time, and every waiter eventually", async () => {
    let working = 0;
    const results = await Promise.all(
      [1, 2, 3, 4].map((number) =>
        withLock(folder, lockOptions(), async () => {
          working += 1;
          for (let turn = 0; turn < 20; turn += 1) {
            await setImmediate();
            expect(working).toBe(1);
          }
          working -= 1;
          return number;
        }),
      ),
    );
    expect(results).toEqual([1, 2, 3, 4]);
    expect(waited).toBeLessThanOrEqual(3);
    expect(waited).toBeGreaterThan(0);
    expect(existsSync(join(folder, ".lock"))).toBe(false);
  });

  it("is released when the work throws", async () => {
    const work = async (): Promise<never> => {
      throw new Error("no");
    };
    await expect(withLock(folder, lockOptions(), work)).rejects.toThrow("no");
    expect(await withLock(folder, lockOptions(), async () => "yes")).toBe("yes");
    expect(waited).toBe(0);
  });

  it("is taken over once it is stale", async () => {
    const path = join(folder, ".lock");
    mkdirSync(path, { recursive: true });
    const makeStale: LockOptions["pause"] = async () => {
      const longAgo = new Date(Date.now() - STALE_LOCK_MS - 1000);
      utimesSync(path, longAgo, longAgo);
    };
    expect(await withLock(folder, lockOptions({ pause: makeStale }), async () => "mine")).toBe("mine");
    expect(waited).toBe(1);
  });

  it("stops waiting on interruption, and leaves the holder's lock alone", async () => {
    mkdirSync(join(folder, ".lock"), { recursive: true });
    const controller = new AbortController();
    const pause = async (): Promise<void> => controller.abort(new Error("Ctrl-C"));
    const work = async (): Promise<never> => expect.unreachable();
    await expect(withLock(folder, lockOptions({ signal: controller.signal, pause }), work)).rejects.toThrow(
      "Ctrl-C",
    );
    expect(existsSync(join(folder, ".lock"))).toBe(true);
  });

  it("passes an interruption on to the work", async () => {
    const controller = new AbortController();
    const work = async (signal: AbortSignal): Promise<void> => {
      controller.abort(new Error("Ctrl-C"));
      signal.throwIfAborted();
    };
    await expect(withLock(folder, lockOptions({ signal: controller.signal }), work)).rejects.toThrow(
      "Ctrl-C",
    );
    expect(existsSync(join(folder, ".lock"))).toBe(false);
  });
});
