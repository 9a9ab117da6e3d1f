import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, onTestFinished, test } from "vitest";
import { killMarked, markNodes, withMarker } from "./process-groups.ts";

/** Starts a process in its own session, and resolves once it runs with `env`. */
async function start(env: NodeJS.ProcessEnv) {
  const child = spawn("sleep", ["1000"], { detached: true, stdio: "ignore", env });
  onTestFinished(() => {
    child.kill("SIGKILL");
  });
  await once(child, "spawn");
  return child;
}

test.skipIf(process.platform !== "linux")(
  "killMarked kills exactly the processes with the given marker",
  async () => {
    markNodes("other-run");
    const other = await start(withMarker(process.env));
    markNodes("this-run");
    const own = await start(withMarker(process.env));
    // A marker that merely starts with ours is a different one.
    const longer = await start({ ...process.env, GLOMERS_RUN: "this-run-2" });
    const ownExit = once(own, "exit");
    killMarked();
    expect(await ownExit).toEqual([null, "SIGKILL"]);
    expect([other.signalCode, longer.signalCode]).toEqual([null, null]);
    const otherExit = once(other, "exit");
    killMarked("other-run");
    expect(await otherExit).toEqual([null, "SIGKILL"]);
  },
);
