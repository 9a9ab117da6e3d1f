/** The inferred types of a definition. The compiler runs these tests: `tsc` fails if one does not hold. */
import { expectTypeOf, test } from "vitest";
import type * as api from "./api.ts";
import { defineWorkload, t } from "./index.ts";

const messages = {
  acquire: {
    request: { lock: t.string, ttl: t.optional(t.integer) },
    reply: { token: t.integer },
    errors: { locked: 22 },
  },
  release: { request: { lock: t.string, token: t.integer } },
};

type Definition = api.WorkloadDefinition<typeof messages, number>;
type Steps = NonNullable<Definition["model"]>["step"];

test("the published declaration accepts what the implementation does", () => {
  expectTypeOf(defineWorkload).toExtend<typeof api.defineWorkload>();
});

test("schemas give the types of their values", () => {
  const schema = t.object({
    mode: t.oneOf("shared", "exclusive"),
    owners: t.list(t.nullable(t.integer)),
    pair: t.tuple(t.string, t.boolean),
    counts: t.record(t.number),
    note: t.optional(t.string),
  });
  expectTypeOf<api.ValueOf<typeof schema>>().toEqualTypeOf<{
    readonly mode: "shared" | "exclusive";
    readonly owners: readonly (number | null)[];
    readonly pair: readonly [string, boolean];
    readonly counts: { readonly [key: string]: number };
    readonly note?: string;
  }>();
});

test("every function's arguments are inferred from the messages and the initial state", () => {
  defineWorkload({
    name: "lock",
    messages,
    generate({ random, last }) {
      expectTypeOf(random.choice(["a", "b"])).toEqualTypeOf<"a" | "b">();
      if (last?.type !== "acquire") return { type: "acquire", lock: "a" };
      expectTypeOf(last.error).toEqualTypeOf<"locked" | undefined>();
      if (last.outcome !== "ok") return { type: "acquire", lock: "a", ttl: 5 };
      expectTypeOf(last.reply).toEqualTypeOf<{ readonly token: number }>();
      return { type: "release", lock: last.request.lock, token: last.reply.token };
    },
    model: {
      initial: null as number | null,
      key: ({ lock }) => lock,
      step: {
        acquire(holder, request, observed) {
          expectTypeOf(holder).toEqualTypeOf<number | null>();
          expectTypeOf(request).toEqualTypeOf<{ readonly lock: string; readonly ttl?: number }>();
          expectTypeOf(observed).toEqualTypeOf<{ readonly token: number } | undefined>();
          return holder === null ? { state: 1, reply: {} } : { error: "locked" };
        },
        release: (holder, { token }) => (holder === token ? { state: null } : []),
      },
    },
    invariant(history) {
      expectTypeOf(history[0]?.type).toEqualTypeOf<"acquire" | "release" | undefined>();
      return [];
    },
  });
});

test("requests that break their messages do not compile", () => {
  const generators: readonly Definition["generate"][] = [
    // @ts-expect-error There is no such type.
    () => ({ type: "steal", lock: "a" }),
    // @ts-expect-error The token is missing.
    () => ({ type: "release", lock: "a" }),
    // @ts-expect-error The lock is a string.
    () => ({ type: "acquire", lock: 1 }),
  ];
  expectTypeOf(generators).not.toBeAny();
});

test("steps that break their messages do not compile", () => {
  const steps: readonly Partial<Steps>[] = [
    // @ts-expect-error Only acquire declares this error.
    { release: () => ({ error: "locked" }) },
    // @ts-expect-error The reply is missing.
    { acquire: () => ({ state: 1 }) },
    // @ts-expect-error The token is a number.
    { acquire: () => ({ reply: { token: "1" } }) },
    // @ts-expect-error The state is a number.
    { release: () => ({ state: "free" }) },
    // @ts-expect-error A step must not be async.
    { release: async () => ({ state: 0 }) },
  ];
  expectTypeOf(steps).not.toBeAny();
  expectTypeOf<keyof Steps>().toEqualTypeOf<"acquire" | "release">();
});
