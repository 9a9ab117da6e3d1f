import { RpcError } from "@gossip-glomers/protocol";
import { errorRegistry } from "@gossip-glomers/protocol/internal";
import { keyword } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import type { ErrorHandling } from "../run/workload.ts";
import { classifyError, MalformedReply } from "./call.ts";
import { RpcTimeout } from "./network-client.ts";

const standard: ErrorHandling = { kind: "standard", idempotent: new Set(["read"]) };
const noHandler: ErrorHandling = { kind: "none" };

describe("with the standard handler (MAELSTROM.md 7.4)", () => {
  test.each(errorRegistry)(
    "error $code ($name) fails a write only if it is definite ($definite)",
    ({ code, name, definite }) => {
      const error = new RpcError(code, "because");
      expect(classifyError(error, "write", standard)).toEqual({
        type: definite ? "fail" : "info",
        error: [keyword(name), "because"],
      });
      expect(classifyError(error, "read", standard).type).toBe("fail");
    },
  );

  test.each([2, 15, 1000, 4711, -1])("the unregistered code %i is indefinite", (code) => {
    expect(classifyError(new RpcError(code), "write", standard)).toEqual({
      type: "info",
      error: [keyword("unknown"), null],
    });
  });

  test("a timeout is info for a write and fail for a read", () => {
    const error = new RpcTimeout("n0", { type: "write" }, 5e9);
    expect(classifyError(error, "write", standard)).toEqual({ type: "info", error: keyword("net-timeout") });
    expect(classifyError(error, "read", standard)).toEqual({ type: "fail", error: keyword("net-timeout") });
  });

  test("a malformed reply is an exception, even for a read", () => {
    const error = new MalformedReply("n0", {}, {}, { path: "/x", message: "must not be there" });
    for (const f of ["read", "write"]) {
      expect(classifyError(error, f, standard)).toEqual({
        type: "info",
        error: `indeterminate: ${error.message}`,
        exception: { class: "clojure.lang.ExceptionInfo", message: error.message },
      });
    }
  });

  test("an error thrown by the workload keeps its own class name", () => {
    expect(classifyError(new TypeError("x is not a function"), "read", standard)).toEqual({
      type: "info",
      error: "indeterminate: x is not a function",
      exception: { class: "TypeError", message: "x is not a function" },
    });
    expect(classifyError("thrown text", "read", standard).exception).toEqual({
      class: "string",
      message: "thrown text",
    });
  });
});

test("without a handler, even a definite error on a read is an exception", () => {
  expect(classifyError(new RpcError(11, "busy"), "read", noHandler)).toEqual({
    type: "info",
    error: "indeterminate: temporarily-unavailable (11): busy",
    exception: { class: "clojure.lang.ExceptionInfo", message: "temporarily-unavailable (11): busy" },
  });
});
