// Holds since release 97e378c32.

import * as protocol from "@gossip-glomers/protocol";
import type * as stdio from "@gossip-glomers/protocol/stdio";
import type * as testing from "@gossip-glomers/protocol/testing";
import { expect, expectTypeOf, test } from "vitest";

test("linKv is still the contract of the lin-kv workload", () => {
  expect(protocol.linKv).toBe(protocol.linKvWorkload);
  expect(protocol.linKv).toBe(protocol.workloadContracts["lin-kv"]);
});

// The compiler checks these assertions, in the `typecheck` task.
test("renamed types keep their former names", () => {
  type Options = { readonly fanout: protocol.NumberOption };
  expectTypeOf<protocol.Given<Options>>().toEqualTypeOf<protocol.OptionOverrides<Options>>();
  expectTypeOf<protocol.Answer<{ n: 1 }>>().toEqualTypeOf<protocol.HandlerResult<{ n: 1 }>>();
  expectTypeOf<stdio.About>().toEqualTypeOf<stdio.ProgramInfo>();
  expectTypeOf<stdio.Request>().toEqualTypeOf<stdio.ParsedArguments>();
  expectTypeOf<stdio.Serving>().toEqualTypeOf<stdio.RunningNode>();
  expectTypeOf<testing.Equip>().toEqualTypeOf<testing.NodeSetup>();
});

test("BatchRoom supports take and values", () => {
  const room = new protocol.BatchRoom(2);
  expect(room.take(1, "key")).toBe(true);
  expect(room.values).toBe(1);
  expect(room.take(2)).toBe(true);
  expect(room.take(3)).toBe(false);
});
