import { expect, test } from "vitest";
import { type LogEntry, LogRun } from "./log-run.ts";

test("a poll that passes a record on its way from a peer has that message as its root cause", () => {
  const run = new LogRun();
  const sendCopy = ({ value }: LogEntry) =>
    run.builder.sendInFlight("n0", "n1", { type: "copy", key: "7", msg: value });
  // It takes many copies to show which field carries the records.
  const earlier = Array.from({ length: 30 }, (_, offset) => ({ value: 100 + offset, offset }));
  for (const entry of earlier) run.send("n0", entry, () => run.builder.deliver(sendCopy(entry)));

  const skipped = { value: 130, offset: 30 };
  const last = { value: 131, offset: 31 };
  run.send("n0", skipped, () => {
    run.builder.send("n0", "lin-kv", { type: "cas", key: "next-offset", from: 30, to: 31, msg_id: 1 });
    run.builder.send("lin-kv", "n0", { type: "cas_ok", in_reply_to: 1 });
  });
  const copy = sendCopy(skipped);
  run.send("n1", last).poll("n1", [...earlier, last]);
  run.builder.deliver(copy);
  run.poll("n1", [...earlier, skipped, last]);

  const steps = run.diagnose()[0]?.story.steps ?? [];
  expect(steps.find(({ isRootCause }) => isRootCause)?.message).toBe(copy);
});

/** n0 counts each key's records in lin-kv, and stores each record under a name of its own. */
function storeRecord(
  run: LogRun,
  identifyServiceKey: NameEntry,
  key: string,
  { value, offset }: LogEntry,
): void {
  run.useKey(key).send("n0", { value, offset }, () => {
    run.callService("n0", { type: "write", key: `count-${key}`, value: offset + 1 });
    run.callService("n0", { type: "write", key: identifyServiceKey(key, offset), value });
  });
}

type NameEntry = (key: string, offset: number) => string;

test.each<[string, NameEntry]>([
  ["key", (key, offset) => `entry-${key}-${offset}`],
  ["offset", (key, offset) => `entry-${offset}-${key}`],
])(
  "a missing record is shown its own write and read, if names start with the %s",
  (_, identifyServiceKey) => {
    const run = new LogRun();
    const others = [1, 2, 3, 4].map((value, offset) => ({ value, offset }));
    for (const entry of others) storeRecord(run, identifyServiceKey, "9", entry);
    run.poll("n0", others);
    // The counter of key 3 has the same value as its only record.
    storeRecord(run, identifyServiceKey, "3", { value: 1, offset: 0 });

    const read = (key: string, offset: number) =>
      run.callService(
        "n0",
        { type: "read", key: identifyServiceKey(key, offset) },
        { result: { value: offset + 1 } },
      );
    run.poll("n0", [], () => {
      for (const offset of [0, 1, 2, 3, 4]) read("3", offset);
      // These two lin-kv calls belong to other requests, although both of their keys contain a 3.
      read("9", 3);
      run.send("n0", { value: 2, offset: 1 }, () =>
        run.callService("n0", { type: "write", key: "count-3", value: 2 }),
      );
    });

    const steps = run.diagnose()[0]?.story.steps ?? [];
    const calls = steps.filter(({ node }) => node === "lin-kv").map(({ sentence }) => sentence);
    expect(calls).toEqual([
      'lin-kv sets "count-3" to 1 for n0',
      `lin-kv sets "${identifyServiceKey("3", 0)}" to 1 for n0`,
      ...[0, 2, 3, 4].map((offset) =>
        expect.stringContaining(`replies to n0 that "${identifyServiceKey("3", offset)}"`),
      ),
    ]);
  },
);
