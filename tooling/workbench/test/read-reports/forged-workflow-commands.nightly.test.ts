/** GitHub's runner takes no orders from a node that runs in real time. */
import { it } from "vitest";
import { expectOnlyOurOrders } from "../utils/forged-workflow-commands.ts";

it("a process that crashes gives no orders", () => {
  expectOnlyOurOrders("--bin", "crash.mjs");
});
