import { findUnmatchedReplies, readExactJson, type SendEvent } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { echo, echoOk, runFromMessages, type ScriptedMessage } from "../../test/message-run.ts";

/** Returns the message ids of each request and its unmatched reply. */
function findIds(...messages: readonly ScriptedMessage[]): readonly (readonly [number, number])[] {
  return findUnmatchedReplies(runFromMessages(...messages)).map(({ request, reply }) => [
    request.id,
    reply.id,
  ]);
}

describe("finds a reply", () => {
  test.each<[how: string, body: SendEvent["body"]]>([
    ["that names its request as a string", echoOk("1")],
    [
      "that names its request as a floating-point number",
      readExactJson('{"type":"echo_ok","in_reply_to":1.0}'),
    ],
    ["that names null", echoOk(null)],
    ["that names a request to come", echoOk(2)],
    ["that names nothing", { type: "echo_ok" }],
    ["that is an error and names nothing", { type: "error", code: 11 }],
  ])("%s", (_, body) => {
    expect(findIds(["c1", "n0", echo(1)], ["n0", "c1", body])).toEqual([[0, 1]]);
    expect(findIds(["c1", "n0", echo(1)], ["n1", "c1", body])).toEqual([[0, 1]]);
  });

  test("that names a request which was already answered", () => {
    const first: ScriptedMessage[] = [
      ["c1", "n0", echo(1)],
      ["n0", "c1", echoOk(1)],
    ];
    expect(findIds(...first, ["c1", "n0", echo(2)], ["n0", "c1", echoOk(1)])).toEqual([[2, 3]]);
  });

  test.each([echoOk(1), echoOk(null), { type: "echo_ok", msg_id: 1 }])(
    "that keeps the addresses of its request: %j",
    (body) => {
      expect(findIds(["c1", "n0", echo(1)], ["c1", "n0", body])).toEqual([[0, 1]]);
    },
  );

  test("to a request whose own type ends in _ok", () => {
    const request = ["c1", "n0", { type: "is_ok", msg_id: 1 }] as const;
    expect(findIds(request, ["n0", "c1", { type: "is_ok_ok" }])).toEqual([[0, 1]]);
  });

  test("that goes to the node itself, or to another client", () => {
    expect(findIds(["c1", "n0", echo(1)], ["n0", "n0", echoOk(1)])).toEqual([[0, 1]]);
    expect(findIds(["c1", "n0", echo(1)], ["n0", "c2", echoOk(1)])).toEqual([[0, 1]]);
    // Libraries give replies a msg_id too. Such a reply must not be mistaken for a request.
    const numbered = { ...echoOk(1), msg_id: 1 };
    expect(findIds(["c1", "n0", echo(1)], ["n0", "n0", numbered], ["n0", "n0", numbered])).toEqual([[0, 1]]);
  });
});

describe("ignores", () => {
  test("a late reply to one client while another waits with the same msg_id", () => {
    const late: ScriptedMessage[] = [
      ["c1", "n0", echo(1)],
      ["c1", "n1", echo(2)],
      ["c2", "n0", echo(1)],
      ["n0", "c1", echoOk(1)],
    ];
    expect(findIds(...late)).toEqual([]);
  });

  test("a bad reply if a good one follows, even twice", () => {
    expect(
      findIds(
        ["c1", "n0", echo(1)],
        ["n0", "c1", echoOk("1")],
        ["n0", "c1", echoOk(1)],
        ["n0", "c1", echoOk(1)],
        ["c1", "n0", echo(2)],
        ["n0", "c1", echoOk(2)],
      ),
    ).toEqual([]);
  });

  test("a late reply", () => {
    expect(findIds(["c1", "n0", echo(1)], ["c1", "n0", echo(2)], ["n0", "c1", echoOk(1)])).toEqual([]);
  });

  test("a lost reply, and messages that are not replies", () => {
    expect(findIds(["c1", "n0", echo(1)], ["n0", "c1", echoOk(1), "lost"])).toEqual([]);
    expect(findIds(["c1", "n0", echo(1)], ["n0", "c1", { type: "gossip", msg_id: 1 }])).toEqual([]);
  });

  test("a leader's second reply to an earlier request, which a follower has forwarded twice", () => {
    expect(
      findIds(["c1", "n0", echo(1)], ["n1", "c1", echoOk(1)], ["c1", "n0", echo(2)], ["n1", "c1", echoOk(1)]),
    ).toEqual([]);
  });

  test("the correct replies to two clients that use the same msg_id", () => {
    expect(
      findIds(["c1", "n0", echo(1)], ["c2", "n0", echo(1)], ["n0", "c2", echoOk(1)], ["n0", "c1", echoOk(1)]),
    ).toEqual([]);
  });

  test("a reply on behalf of another node, even if the node's own client uses the same msg_id", () => {
    expect(
      findIds(["c1", "n0", echo(1)], ["c2", "n1", echo(1)], ["n0", "c2", echoOk(1)], ["n1", "c1", echoOk(1)]),
    ).toEqual([]);
  });

  test("a leader's reply to a forwarded request that the follower has answered too", () => {
    expect(
      findIds(["c1", "n0", echo(1)], ["c2", "n1", echo(1)], ["n1", "c2", echoOk(1)], ["n0", "c2", echoOk(1)]),
    ).toEqual([]);
  });

  test("a reply to a node that sent a request with the same msg_id", () => {
    expect(findIds(["c1", "n0", echo(1)], ["n1", "n0", echo(1)], ["n0", "n1", echoOk(1)])).toEqual([]);
  });
});
