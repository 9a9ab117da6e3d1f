/**
 * Tests the Python runner or Rust shim on a known program before it runs the user's, because both depend on
 * language and system internals. Only passes are cached, since a failure may come from an interruption or a
 * full disk.
 */
import { createHash } from "node:crypto";
import { release } from "node:os";
import type { TraceEvent } from "@gossip-glomers/trace";
import type { BuildCache } from "./build/build-cache.ts";

/** The options of `glomers test` for a self-test. */
export const SELF_TEST_ARGUMENTS: readonly string[] =
  "-w echo --module self_test --node-count 1 --time-limit 1 --rate 10 --preempt 20".split(" ");

/**
 * The test node sleeps 0.4 s before each reply. If the sleep were not intercepted, no virtual time would
 * pass.
 */
const MIN_REPLY_NS = 390_000_000;

/** Runs a program with `SELF_TEST_ARGUMENTS`, and returns its events. */
export type RunSelfTest<Program> = (program: Program) => Promise<readonly TraceEvent[]>;

/** @param setup - the cache key: everything that affects the result, except the OS release */
export async function passesSelfTest(
  setup: readonly unknown[],
  run: () => Promise<readonly TraceEvent[]>,
  cache: BuildCache,
): Promise<boolean> {
  const description = JSON.stringify([...setup, release()]);
  const key = createHash("sha256").update(description).digest("hex");
  if (cache.read(key) !== null) return true;
  if (!hasPassed(await run().catch(() => []))) return false;
  cache.write(key, Buffer.from(`${description}\n`));
  return true;
}

function hasPassed(events: readonly TraceEvent[]): boolean {
  const findSend = (type: string) =>
    events.find((event) => event.kind === "send" && Object(event.body).type === type);
  const request = findSend("echo");
  const reply = findSend("echo_ok");
  const hasFault = events.some((event) => "fault" in event);
  return !hasFault && request !== undefined && reply !== undefined && reply.at - request.at >= MIN_REPLY_NS;
}
