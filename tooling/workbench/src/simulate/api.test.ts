/** api.ts may import only published packages, so it repeats the engine's types. The typecheck runs these tests. */
import type * as engine from "@gossip-glomers/engine";
import { expectTypeOf, test } from "vitest";
import type * as api from "./api.ts";

type ObservationOf<Invariants extends engine.Invariants> = Parameters<ReturnType<Invariants[string]>>[0];

test("the published observations are the ones that the engine passes to a monitor", () => {
  expectTypeOf<api.Observation>().toEqualTypeOf<ObservationOf<engine.Invariants>>();
  expectTypeOf<ObservationOf<api.Invariants>>().toEqualTypeOf<api.Observation>();
});

test("a wrapper that takes only server functions has the type of simulate", () => {
  type Wrapper = (server: api.Server, options: api.SimulateOptions<api.AnyWorkload>) => Promise<void>;
  expectTypeOf<Wrapper>().toExtend<typeof api.simulate>();
});

test("simulate has one signature, so that a compiler blames a wrong option and not the module", () => {
  // `Parameters` reads only the last overload, as TypeScript 7 does for its error message.
  expectTypeOf<URL>().toExtend<Parameters<typeof api.simulate>[0]>();
});

test("the engine accepts the published invariants", () => {
  expectTypeOf<api.Invariants>().toExtend<engine.Invariants>();
});
