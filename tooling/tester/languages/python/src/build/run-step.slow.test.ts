import { expect, it } from "vitest";
import { runStep } from "./run-step.ts";

it("a step ends at its timeout, even if it has exited and a daemon of its keeps the pipe open", async () => {
  // The daemon ends when nobody reads the pipe any more.
  const script = "while echo; do sleep 1; done &";
  await expect(runStep("sh", ["-c", script], { timeout: 500 })).resolves.toBeDefined();
});
