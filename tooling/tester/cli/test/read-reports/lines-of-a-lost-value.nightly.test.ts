/** The lines of Go that a report lists for a lost value. Each test compiles a program of its own. */
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { expect, test } from "vitest";
import {
  CUT_OFF,
  DESCENDING,
  runFixture,
  script,
  TWO_ADDS,
  testMistakes,
} from "../utils/lines-of-a-lost-value.ts";
import { verifyPrintedReports } from "../utils/verify-printed-reports.ts";

verifyPrintedReports();

testMistakes([
  { file: "main.go", mistake: "overwrite", args: TWO_ADDS, note: "total = 4 (was 3)" },
  { file: "main.go", mistake: "drop", args: DESCENDING, note: "// false" },
  { file: "main.go", mistake: "give-up", args: CUT_OFF, note: "retry = false" },
]);

test.skipIf(!hasGo)(
  "in Go, a ticker's work is not listed under a message that arrives with a tick, but a worker's is",
  { timeout: GO_BUILD_TIMEOUT_MS },
  async () => {
    const edit = (source: string) =>
      source.replace("total = body.Delta // at: overwrite", "deltas <- body.Delta").replace(
        "total := 0",
        `total := 0
        deltas := make(chan int, 1)
        go func() {
          for delta := range deltas {
            mu.Lock()
            total = delta // worker
            mu.Unlock()
          }
        }()
        tick := func() {
          for range time.Tick(time.Millisecond / 10) {
            go func() { // ticker
              time.Now() // ticker
            }()
          }
        }
        // Go runs the goroutine that woke last before it reads the message, and the others afterwards.
        go tick()
        go tick()`,
      );
    // The host wakes Go only after whole milliseconds, so a tick is overdue when these requests arrive.
    const args = [...script("g-counter", 1, "0.1007s n0 add 3", "0.2003s n0 add 4"), "--recovery", "1"];
    const { recorded, lines } = await runFixture("main.go", args, edit);
    const handlers = recorded.executions.filter(({ message }) => message !== null);
    const listed = handlers.flatMap((handler) => handler.lines.map(({ line }) => lines[line - 1]));
    expect(listed.join("\n")).toContain("// worker");
    expect(listed.join("\n")).not.toContain("// ticker");
  },
);

test.skipIf(!hasGo)(
  "in Go, a wrong reply that a timer sends is listed with both the request's handler and the timer's work",
  { timeout: GO_BUILD_TIMEOUT_MS },
  async () => {
    const edit = (source: string) =>
      source.replace(
        'return n.Reply(m, readReply{"read_ok", seen, total}) // innocent',
        `sum := total
        time.AfterFunc(0, func() {
          wrong := sum + 100
          n.Reply(m, readReply{"read_ok", nil, wrong})
        })
        return nil`,
      );
    const { out } = await runFixture("main.go", TWO_ADDS, edit);
    expect(out).toMatch(/from c\d: read\b.*time\.AfterFunc.*n0 runs at .*wrong := sum \+ 100/s);
  },
);

test.skipIf(!hasGo)(
  "in Go, a program that sends in the order of a map has a listing",
  { timeout: GO_BUILD_TIMEOUT_MS },
  async () => {
    const edit = (source: string) =>
      source.replace(
        "for _, peer := range n.NodeIDs() {",
        `peers := map[string]map[int]bool{}
        for _, id := range n.NodeIDs() {
          peers[id] = map[int]bool{value: true}
        }
        for peer := range peers {`,
      );
    const { recorded } = await runFixture("main.go", [...DESCENDING, "--node-count", "5"], edit);
    expect(recorded.executions).not.toEqual([]);
  },
);
