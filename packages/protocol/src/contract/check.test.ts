import { describe, expect, test } from "vitest";
import { broadcast, echo, init, kafka, kv, txnListAppend } from "../generated/contracts.ts";
import type { Check } from "../violation.ts";
import { checkEnvelope, checkError } from "./check.ts";

/** Bodies are JSON text, because only `JSON.parse` gives an object an own key `__proto__`. */
const cases: readonly (readonly [
  name: string,
  check: Check | null,
  json: string,
  path: string,
  message: string,
])[] = [
  ["a number instead of a body", echo.echo.checkReply, "7", "", "must be object"],
  ["null", echo.echo.checkReply, "null", "", "must be object"],
  ["a list", echo.echo.checkReply, "[]", "", "must be object"],
  ["a missing key", echo.echo.checkReply, '{"type":"echo_ok","in_reply_to":1}', "/echo", "must be present"],
  ["a missing type", echo.echo.checkReply, "{}", "/type", "must be present"],
  [
    "a wrong type, which takes precedence",
    echo.echo.checkReply,
    '{"type":"echo"}',
    "/type",
    'must be "echo_ok"',
  ],
  [
    "a mistyped field",
    echo.echo.checkReply,
    '{"type":"echo_ok","in_reply_to":"1","echo":1}',
    "/in_reply_to",
    "must be integer",
  ],
  [
    "a mistyped nullable field",
    broadcast.read.checkReply,
    '{"type":"read_ok","in_reply_to":1,"messages":{}}',
    "/messages",
    "must be array or null",
  ],
  [
    "an extra key",
    echo.echo.checkReply,
    '{"type":"echo_ok","in_reply_to":1,"echo":1,"node":"n1"}',
    "/node",
    'must not be present: the schema has no field "node"',
  ],
  [
    "an extra key named __proto__",
    echo.echo.checkReply,
    '{"type":"echo_ok","in_reply_to":1,"echo":1,"__proto__":null}',
    "/__proto__",
    'must not be present: the schema has no field "__proto__"',
  ],
  [
    "an extra key named constructor",
    echo.echo.checkReply,
    '{"type":"echo_ok","in_reply_to":1,"echo":1,"constructor":null}',
    "/constructor",
    'must not be present: the schema has no field "constructor"',
  ],
  [
    "a key that a JSON Pointer must escape",
    kafka.poll.checkReply,
    '{"type":"poll_ok","in_reply_to":1,"msgs":{"a/b~c":[[1,2],["x",3]]}}',
    "/msgs/a~1b~0c/1/0",
    "must be integer",
  ],
  [
    "a value under __proto__",
    kafka.poll.checkReply,
    '{"type":"poll_ok","in_reply_to":1,"msgs":{"__proto__":[[1.5,2]]}}',
    "/msgs/__proto__/0/0",
    "must be integer",
  ],
  [
    "a pair without its message",
    kafka.poll.checkReply,
    '{"type":"poll_ok","in_reply_to":1,"msgs":{"a":[[1]]}}',
    "/msgs/a/0",
    "must NOT have fewer than 2 items",
  ],
  [
    "a micro-operation with an unknown function",
    txnListAppend.txn.checkRequest,
    '{"type":"txn","txn":[["w",1,2]]}',
    "/txn/0/0",
    'must be "r" or "append"',
  ],
  [
    "a read request with a value",
    txnListAppend.txn.checkRequest,
    '{"type":"txn","txn":[["append",1,2],["r",1,2]]}',
    "/txn/1/2",
    "must be null",
  ],
  [
    "a read result that is not a list",
    txnListAppend.txn.checkReply,
    '{"type":"txn_ok","in_reply_to":1,"txn":[["r",1,2]]}',
    "/txn/0/2",
    "must be array or null",
  ],
  [
    "a micro-operation that is not an array",
    txnListAppend.txn.checkReply,
    '{"type":"txn_ok","in_reply_to":1,"txn":[7]}',
    "/txn/0",
    "must be array",
  ],
  [
    "a mistyped optional field",
    kv.cas.checkRequest,
    '{"type":"cas","key":1,"from":1,"to":2,"create_if_not_exists":1}',
    "/create_if_not_exists",
    "must be boolean",
  ],
  [
    "a node ID that is not a string",
    init.init.checkRequest,
    '{"type":"init","node_id":"n0","node_ids":[0]}',
    "/node_ids/0",
    "must be string",
  ],
  ["an error without a code", checkError, '{"type":"error","in_reply_to":1}', "/code", "must be present"],
  [
    "an envelope whose body is a string",
    checkEnvelope,
    '{"src":"n0","dest":"n1","body":"hi"}',
    "/body",
    "must be object or null",
  ],
];

describe("a violation has the path and the expectation for", () => {
  test.each(cases)("%s", (_name, check, json, path, message) => {
    expect(check?.(JSON.parse(json))).toEqual({ path, message });
  });
});
