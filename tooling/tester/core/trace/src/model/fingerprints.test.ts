import { expect, test } from "vitest";
import type { SendEvent } from "../trace/events.ts";
import { fingerprintPayload } from "./fingerprints.ts";

function fingerprint(body: SendEvent["body"]): string {
  return fingerprintPayload({ kind: "send", at: 0, id: 0, src: "n0", dest: "n1", body });
}

test("a payload's fingerprint ignores the order of fields at every depth", () => {
  expect(fingerprint({ type: "sync", log: [{ key: 1, value: 2 }] })).toBe(
    fingerprint({ log: [{ value: 2, key: 1 }], type: "sync" }),
  );
});

test("a payload's fingerprint ignores only the body's own msg_id", () => {
  expect(fingerprint({ msg_id: 1 })).toBe(fingerprint({ msg_id: 2 }));
  expect(fingerprint({ request: { msg_id: 1 } })).not.toBe(fingerprint({ request: { msg_id: 2 } }));
});
