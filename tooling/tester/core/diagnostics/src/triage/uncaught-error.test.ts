import { checkSetFull } from "@gossip-glomers/checkers";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";

const PROMISE = "the field 'messages' is a promise, which JSON cannot carry";
const STRING = "a handler must return an object or nothing, not a string";

function explainUnsentReply(fields: object, note: string | null) {
  const run = new RunBuilder();
  const read = run.call("n0", { type: "read" });
  const thrown = {
    origin: "handler",
    message: "TypeError: the handler returned an invalid read_ok",
    frames: [],
    lineCount: 1,
    request: read.request,
    invalidReply: { body: { type: "read_ok", in_reply_to: read.msgId, ...fields }, note },
  } as const;
  run.events.push({ kind: "log", at: run.events.at(-1)?.at ?? 0, node: "n0", line: "ERROR", thrown });
  run.reply(read, { type: "error", code: 13 }, { type: "info" });
  run.reply(run.callBroadcast("n0", 1), { type: "broadcast_ok" });
  return run.diagnose(checkSetFull).find(({ kind }) => kind === "uncaught-error") ?? expect.unreachable();
}

test.each([
  { id: "reply-has-wrong-value", fields: { messages: {} }, note: `read_ok: ${PROMISE}`, cause: PROMISE },
  { id: "reply-lacks-field", fields: {}, note: STRING, cause: STRING },
])("the headline $id names the cause that the library knows", ({ id, fields, note, cause }) => {
  const finding = explainUnsentReply(fields, note);
  const params = { node: "n0", type: "read", name: "messages", isUnsent: true, cause };
  expect(finding.story.phrases.headline).toMatchObject({ id, params });
  expect(finding.story.headline).toContain(cause);
  expect(JSON.stringify(finding)).not.toContain("detail-returned-reply");
});

test("the library's note does not hide a misnamed field", () => {
  const { story } = explainUnsentReply({ values: {} }, "read_ok: the field 'values' is a Set");
  expect(story.phrases.headline).toEqual({
    id: "reply-lacks-field",
    params: { node: "n0", type: "read", name: "messages", isUnsent: true },
  });
});
