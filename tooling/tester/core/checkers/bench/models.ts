/** Benchmarks the search under a model. The time per operation should not grow with the length of the history. */

import { runOfHistory } from "@gossip-glomers/trace";
import { checkSpecification } from "../src/model/check-specification.ts";
import { TEST_OBJECTS } from "../test/model/models.ts";
import { simulateObject } from "../test/model/simulated-object.ts";
import { measure, sizesUpTo } from "./measure.ts";

export function benchModels(maxOperations: number): void {
  for (const name of ["lock", "log"] as const) {
    const object = TEST_OBJECTS[name];
    for (const operations of sizesUpTo(maxOperations)) {
      const history = simulateObject(object, {
        seed: 1,
        operations,
        clients: 5,
        infoRate: 0.001,
        faultRate: 0,
      });
      const check = () => checkSpecification(runOfHistory(history), { model: object.model }).valid;
      measure(`model of a ${name}, 5 clients`, operations, check);
    }
  }
}
