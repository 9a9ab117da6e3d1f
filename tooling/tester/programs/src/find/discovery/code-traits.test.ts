import { expect, test } from "vitest";
import { readCodeTraits } from "./code-traits.ts";

test.each([
  ["broadcast", "narrowValues(broadcast, isNumber)"],
  ["kafka", "narrowValues(kafka, isNumber)"],
])("a node that serves a narrowed contract of %s shows its workload", (workload, contract) => {
  const text = `const workload = ${contract};\nnode.serve(workload, handlers);`;
  expect(readCodeTraits({ path: "server.ts", text }, []).workloads).toEqual([workload]);
});
