/** Miniatures for the causes that no recorded run in test/stories shows. */
import { type ExactRecord, keyword } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { summarize } from "../run-builder.ts";
import { TxnRunBuilder } from "./txn-run-builder.ts";

const CAS_OK = { type: "cas_ok" };
const CAS_FAILED = { type: "error", code: 22 };
const KEY_MISSING = { type: "error", code: 20 };

function callService(run: TxnRunBuilder, request: ExactRecord, reply: ExactRecord): void {
  const msgId = run.events.length;
  run.send("n0", "lin-kv", { ...request, key: "root", msg_id: msgId });
  run.send("lin-kv", "n0", { ...reply, in_reply_to: msgId });
}

/** n0 creates the database `{"7":1}`, and reads it back for a second transaction, whose cas follows. */
function updateDatabase(cas: { readonly from: string; readonly to: string }, reply: ExactRecord) {
  const run = new TxnRunBuilder();
  const first = run.begin("n0", ["w", 7, 1]);
  callService(run, { type: "read" }, KEY_MISSING);
  callService(run, { type: "cas", from: "{}", to: '{"7":1}', create_if_not_exists: true }, CAS_OK);
  run.commit(first, ["w", 7, 1]);

  const second = run.begin("n0", ["w", 7, 2]);
  callService(run, { type: "read" }, { type: "read_ok", value: '{"7":1}' });
  callService(run, { type: "cas", ...cas }, reply);
  if (reply === CAS_OK) run.commit(second, ["w", 7, 2]);
  else
    run.reply(second, { type: "error", code: 30 }, { type: "fail", error: [keyword("txn-conflict"), null] });
  return summarize(run.diagnoseUnder("serializable"));
}

test("a database that is stored with a key twice gets a warning", () => {
  expect(updateDatabase({ from: '{"7":1}', to: '{"7":1,"7":2}' }, CAS_OK)).toEqual([
    expect.stringMatching(
      /^warning misused-state: n0 sent lin-kv a JSON object that has the key "7" twice\./,
    ),
  ]);
});

test("equal keys in different objects are not duplicates", () => {
  expect(updateDatabase({ from: '{"7":1}', to: '{"7":2,"versions":{"7":2}}' }, CAS_OK)).toEqual([]);
});

test("a cas from an empty database, after a read of a full one, gets a warning", () => {
  expect(updateDatabase({ from: "{}", to: '{"7":2}' }, CAS_FAILED)).toEqual([
    expect.stringMatching(
      /^warning misused-state: n0 read \{"7":1\} from lin-kv, but then sent a cas from \{\}\./,
    ),
  ]);
});

test("a cas that merely loses a race gets no warning", () => {
  expect(updateDatabase({ from: '{"7":1}', to: '{"7":2}' }, CAS_FAILED)).toEqual([]);
});

test.each([
  ["leads a request that failed on a refused cas", CAS_FAILED, ["misused-state", "unresponsive"]],
  ["does not lead a request that failed for another reason", CAS_OK, ["unresponsive", "misused-state"]],
])("a misused database %s", (_, reply, kinds) => {
  const run = new TxnRunBuilder();
  const first = run.begin("n0", ["w", 7, 1]);
  callService(run, { type: "cas", from: "{}", to: '{"7":0,"7":1}', create_if_not_exists: true }, CAS_OK);
  run.commit(first, ["w", 7, 1]);

  const second = run.begin("n0", ["w", 7, 2]);
  callService(run, { type: "cas", from: '{"7":1}', to: '{"7":2}' }, reply);
  run.log(
    "n0",
    "Traceback (most recent call last):",
    '  File "/me/node.py", line 9, in txn',
    "Exception: cas",
  );
  run.timeOut(second);
  expect(run.diagnoseUnder("serializable").map(({ kind }) => kind)).toEqual(kinds);
});

test("a write that a crash erased is shown with the kill and the restart", () => {
  const run = new TxnRunBuilder();
  run.execute("n0", ["w", 7, 1]);
  run.wait(10);
  run.nemesis("kill", new Map([["n0", keyword("killed")]]));
  run.nemesis("start", new Map([["n0", keyword("started")]]));
  run.execute("n0", ["r", 7, null]);

  const [finding] = run.diagnoseUnder("strict-serializable");
  expect(finding?.story.phrases.because.map(({ id }) => id)).toEqual([
    "killed-in-between",
    "advice-survive-crash",
  ]);
  const roles = finding?.story.steps.map(({ role }) => role);
  expect(roles).toEqual(["request", "answer", "killed", "restarted", "request", "answer"]);
});
