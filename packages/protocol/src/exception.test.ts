import { describe, expect, test } from "vitest";
import { message } from "./definition.ts";
import { RpcError } from "./error/rpc-error.ts";
import { describeException, type NodeException } from "./exception.ts";
import { gCounter, kafka } from "./generated/contracts.ts";
import { Node } from "./node/node.ts";
import { TestRuntime } from "./testing/test-runtime.ts";

class ReportingRuntime extends TestRuntime {
  readonly exceptions: NodeException[] = [];
  readonly thrownForReplies: unknown[] = [];

  reportException(exception: NodeException): void {
    this.exceptions.push(exception);
  }

  noteErrorReply(_body: object, thrown: unknown): void {
    this.thrownForReplies.push(thrown);
  }
}

function start() {
  const runtime = new ReportingRuntime();
  const node = new Node(runtime);
  function request(body: object) {
    node.receive({ id: 7, src: "c1", dest: "n0", body: { ...body, msg_id: 1 } });
    return runtime.sent.at(-1)?.body;
  }
  request({ type: "init", node_id: "n0", node_ids: ["n0"] });
  return { runtime, node, request };
}

function fail(error: unknown): never {
  throw error;
}

describe("a runtime with reportException", () => {
  test("gets a handler's exception with its request, and nothing is logged", () => {
    const { runtime, node, request } = start();
    const error = new TypeError("boom", { cause: "a reason" });
    node.on(message("ask"), () => fail(error));
    expect(request({ type: "ask" })).toMatchObject({ type: "error", code: 13 });
    expect(runtime.exceptions).toMatchObject([{ origin: "handler", error, request: { id: 7 } }]);
    expect(runtime.exceptions.map(describeException)).toEqual([
      "The handler for ask from c1 failed: TypeError: boom\nCaused by: a reason",
    ]);
    expect(runtime.logged).toEqual([]);
  });

  test("gets the exception of a timer's task, but not its failed RPC", () => {
    const { runtime, node } = start();
    node.after(1, () => fail("boom"));
    node.after(2, () => fail(RpcError.timeout("no reply")));
    runtime.clock.fireNext(1);
    runtime.clock.fireNext(2);
    expect(runtime.exceptions).toEqual([{ origin: "timer", error: "boom" }]);
    expect(runtime.logged[0]?.line).toContain("no reply");
  });

  test("gets an RpcError only as the origin of a reply", () => {
    const { runtime, node, request } = start();
    const error = RpcError.abort("not now");
    node.on(message("ask"), () => fail(error));
    expect(request({ type: "ask" })).toMatchObject({ code: 14 });
    expect(runtime.exceptions).toEqual([]);
    expect(runtime.thrownForReplies).toEqual([error]);
  });
});

describe("a reply is judged as it would be sent", () => {
  function readWith(result: object) {
    const { runtime, node, request } = start();
    // @ts-expect-error Only untyped code can return an invalid reply.
    node.on(gCounter.read, () => result);
    return { reply: request({ type: "read" }), exceptions: runtime.exceptions };
  }

  test("so an entry that is undefined is no error", () => {
    const { node, request } = start();
    // @ts-expect-error The type forbids what JSON drops.
    node.on(kafka.list_committed_offsets, () => ({ offsets: { a: 1, b: undefined } }));
    expect(request({ type: "list_committed_offsets", keys: ["a", "b"] })).toEqual({
      type: "list_committed_offsets_ok",
      offsets: { a: 1 },
      in_reply_to: 1,
    });
  });

  test("so an extra field that is undefined is no error", () => {
    expect(readWith({ value: 1, extra: undefined }).reply).toMatchObject({ type: "read_ok" });
  });

  test.each([
    [{ value: "3" }, '/value must be integer, not "3"'],
    [{ value: Number.NaN }, "/value must be integer, not null"],
    [{ value: undefined }, "/value must be present"],
    [{ value: Promise.resolve(3) }, "the field 'value' is a promise"],
    [{ value: 3n }, "the field 'value' is a bigint"],
  ])("and the error for %o says what is wrong", (result, text) => {
    expect(readWith(result).reply).toMatchObject({ code: 13, text: expect.stringContaining(text) });
  });

  test("and the runtime gets an invalid one as data", () => {
    expect(readWith({ value: "3" }).exceptions).toMatchObject([
      { invalidReply: { body: { type: "read_ok", value: "3" }, note: null } },
    ]);
  });
});
