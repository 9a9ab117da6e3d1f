/** A report says what became of the messages that matter. */
import { expect, test } from "vitest";
import { fixture, glomers, useTempDirectories } from "./glomers.ts";

const createDirectory = useTempDirectories();

const COUNTER = "-w g-counter --node-count 3 --rate 50 --time-limit 2";
const LOST_BROADCAST = ["0-2s cut n1", "1s n0 broadcast 7"];

async function report(mode: string, options: string, script: readonly string[] = []) {
  const { path } = createDirectory();
  const program = ["--module", fixture("mishandled-messages.mjs"), "--seed", "1", "--", ...mode.split(" ")];
  const { out } = await glomers(
    path,
    "test",
    ...options.split(" "),
    ...script.flatMap((line) => ["--at", line]),
    ...program,
  );
  return { path, out };
}

test.each(["null", "zero", "absent"])("a message is a request if its in_reply_to is %s", async (style) => {
  expect((await report(`ignores-all ${style}`, COUNTER)).out).toMatch(
    /bump +node → node +\d+ +none|Never answered: \d+ "bump"/,
  );
  const { out } = await report(`reuses-ids ${style}`, "-w broadcast --node-count 4", LOST_BROADCAST);
  expect(out).toContain("n0 used msg_id 1 for 3 different requests");
  expect(out).toContain('n2 sends n0 "share_ok"');
  expect(out).not.toMatch(/Also lost|same run passes/);
});

test.each([
  ["refuses-some", /\d+ answered, \d+ refused with code 11\./, /"bump": by \d, but n\d refuses/],
  ["ignores-some", /\d+ answered, \d+ unanswered\./, /"bump": by \d, msg_id \d+, but n\d never answers/],
])("if a node %s, the requests are counted and one is marked", async (mode, counts, mark) => {
  const { path, out } = await report(mode, COUNTER);
  for (const text of [out, (await glomers(path, "check", "store/latest")).out]) {
    expect(text).toMatch(counts);
    expect(text).toMatch(mark);
  }
  expect(out.match(/asks n\d to read +\(/g)).toHaveLength(1);
});

test("a crash shows the message whose handler threw, or else all that arrived together", async () => {
  const crash = (mode: string) => report(mode, "-w broadcast --node-count 2", ["1s n0 broadcast 7"]);
  const { out } = await crash("throws-in-handler");
  expect(out).toContain('n0 sends n1 "share": value 7');
  expect(out).not.toContain('sends n1 "count"');
  expect((await crash("throws-in-helper")).out).toMatch(/any\s+of\s+2\s+messages.*"share".*"count"/s);
});

test("the write that moves a counter back is blamed, and no other key is drawn", async () => {
  const load =
    "--concurrency 4n --rate 500 --time-limit 1 --key-count 1 --latency 3 --latency-dist exponential";
  const { out } = await report("moves-counter-back", `-w kafka --node-count 2 ${load}`);
  const [, written, overwritten] = /^▶.* writes (\d+) over \D*(?:\d's )?(\d+)/m.exec(out) ?? [];
  expect(Number(written)).toBeLessThan(Number(overwritten));
  expect(out).toContain("accepted a second cas");
  expect(out).not.toContain('"record-');
});

test.each([
  ["forwards-missing-key", "g-counter", "1s n0 add 11"],
  ["polls-stale-records", "kafka", '1s n0 send [[:send "1" 11]]'],
])("a stale read is named if a node %s", async (mode, workload, write) => {
  const { out } = await report(mode, `-w ${workload} --node-count 2 --seq-kv oldest`, [write]);
  expect(out).toContain(
    `seq-kv answered n1's read with "key does not exist", although n0 had stored 11 there`,
  );
  expect(out).not.toContain("never written");
});

test("a value that only the partition lost is not said to be lost without faults", async () => {
  const { path } = await report("prints-and-loses", "-w broadcast --node-count 2", LOST_BROADCAST);
  const { out } = await glomers(path, "check", "store/latest");
  expect(out).toMatch(/error +n1 never/);
  expect(out).not.toMatch(/without\s+any\s+fault/);
});
