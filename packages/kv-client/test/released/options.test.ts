// Holds since release 0f13afb5a.
/** The package's typecheck is half of these tests. */
import { type ClientOptions, type LinKv, linKv, type lwwKv, seqKv } from "@gossip-glomers/kv-client";
import type { Json, Node } from "@gossip-glomers/protocol";
import { expectTypeOf, test } from "vitest";

test("an interface can extend the options of a client", () => {
  interface LinOptions extends NonNullable<Parameters<typeof linKv>[1]> {
    prefix: string;
  }
  interface SeqOptions extends NonNullable<Parameters<typeof seqKv>[1]> {
    prefix: string;
  }
  interface LwwOptions extends NonNullable<Parameters<typeof lwwKv<number>>[1]> {
    prefix: string;
  }
  expectTypeOf<LinOptions>().toExtend<Parameters<typeof linKv<number>>[1]>();
  expectTypeOf<SeqOptions>().toExtend<Parameters<typeof seqKv<number>>[1]>();
  expectTypeOf<LwwOptions>().toExtend<Parameters<typeof lwwKv<number>>[1]>();
});

test("the function that creates a client can be wrapped", () => {
  const wrappers: (typeof linKv)[] = [
    (node, options) => linKv(node, options),
    (node, options = {}) => linKv(node, { deadlineMs: 100, ...options }),
    (...args) => linKv(...args),
    <Value extends Json>(node: Node, options?: ClientOptions) => linKv<Value>(node, options),
    seqKv,
  ];
  expectTypeOf(wrappers).items.toExtend<(node: Node, options?: ClientOptions) => LinKv<number>>();
});
