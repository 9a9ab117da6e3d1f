/** api.ts may import only published packages, so it repeats the engine's types. The typecheck runs these tests. */
import type * as engine from "@gossip-glomers/engine";
import type { SweepFault } from "@gossip-glomers/runner/sweep/sweep-range";
import { expectTypeOf, test } from "vitest";
import type * as api from "./api.ts";

type ObservationOf<Invariants extends engine.Invariants> = Parameters<ReturnType<Invariants[string]>>[0];

test("the published observations are the ones that the engine passes to a monitor", () => {
  expectTypeOf<api.Observation>().toEqualTypeOf<ObservationOf<engine.Invariants>>();
  expectTypeOf<ObservationOf<api.Invariants>>().toEqualTypeOf<api.Observation>();
});

test("the engine accepts the published invariants", () => {
  expectTypeOf<api.Invariants>().toExtend<engine.Invariants>();
});

test("simulate accepts every fault of a sweep", () => {
  expectTypeOf<api.FaultName>().toEqualTypeOf<SweepFault>();
});
