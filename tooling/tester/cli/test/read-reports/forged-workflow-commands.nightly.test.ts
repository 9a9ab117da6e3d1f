/** A node running in real time cannot inject workflow commands into GitHub's runner. */
import { it } from "vitest";
import { expectOnlyOurOrders } from "../utils/forged-workflow-commands.ts";

it("a process that crashes gives no orders", () => {
  expectOnlyOurOrders("--bin", "crash.mjs");
});
