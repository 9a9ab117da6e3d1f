import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { maelstromWorkloads } from "../workloads/maelstrom.ts";
import { formatScript, parseScript, type ScriptContext } from "./notation.ts";

const context: ScriptContext = {
  workload: maelstromWorkloads.kafka,
  nodes: ["n0", "n1", "n2"],
  timeLimitSeconds: 20,
};
const roundTrip = (...lines: string[]) => formatScript(parseScript(lines, context), context.nodes);

describe("a script", () => {
  test("survives the round trip through parsing and formatting", () => {
    const script = [
      '0s n0 assign ["1" "2"]',
      "0.0000001-10s pause n2",
      '0.5s n1/2 send [[:send "1" 5]]',
      "3s cut n0 n2",
      "3.25-4s lose n0->n1 lin-kv->n2",
      "5-8s kill n1",
      "5-12s pause n0",
      "6-7s delay n0->n1 300ms",
      "7s repeat n2",
      "7-8s repeat n0->n1 1500ms",
      "7.1-7.2s kill n0 n1 after send",
      "7.2s kill n0 before send vote_ok 2",
      "7.3-7.4s power-loss n2",
      "7.4-7.5s power-loss n2 after write 3",
      "7.5s clock n0 n1 -2000ms",
      "7.6-9s clock n2 +0.5ms -10%",
      "8s n1 poll [[:poll]]",
    ];
    expect(roundTrip(...script)).toEqual(script);
  });

  test("may be written with other units, blanks, commas and comments", () => {
    expect(
      roundTrip("# a bad day", "", "  500ms - 1500ms   kill n1", "5s-8s pause n0,n1", "2-3s delay n0 1s"),
    ).toEqual(["0.5-1.5s kill n1", "2-3s delay n0 1000ms", "5-8s pause n0 n1"]);
  });

  test.each([
    ["kill n1", "Must start with a time"],
    [
      "5s explode n1",
      "Must be a fault (kill, pause, cut, lose, repeat, delay, power-loss, clock), or an operation on a node",
    ],
    ["5s kill n7", "Must name nodes; the nodes are n0, n1, n2"],
    ["5s kill", "Must name nodes"],
    ["5s kill n0->n1", "Must name nodes; "],
    ["5s cut n0->", "Must name nodes, or links such as n0->n1"],
    ["5s delay n0", "Must end with a delay"],
    ["5s kill n0 after read", "Must end with a send, a write or a sync"],
    ["5s kill n0 after sync log", "Must end with a send, a write or a sync"],
    ["5s kill n0 after send 0", "Must end with a send, a write or a sync"],
    ["5s pause n0 after send", "Must name nodes"],
    ["5s clock n0", "Must end with a jump, a drift or both"],
    ["5s clock n0 2s", "with signs"],
    ["5s clock n0 -101%", "Must drift by at most 100%"],
    ["5s clock n0 -99999999999s", "Must jump by at most a year"],
    ["8-5s kill n1", "Must end after it starts"],
    ["20s kill n1", "Must start within the time limit of 20 s"],
    ["1-2s n0 poll [[:poll]]", "if there is an end time"],
    ["1s n0/0 poll", "Must be a fault"],
    ["1s n0/100000000 poll", "Must need at most 100000 clients"],
    ["1s n0", "Must contain an operation"],
    ["1s n0 broadcast 7", "Must be an operation of kafka, such as send [[:send"],
    ["1s n0 send 7", 'Must have a value such as send [[:send "1" 5]], not 7'],
    ["1s n0 send [[", "Must have a value as in history.edn"],
  ])("%s is rejected with a message that quotes the line", (line, message) => {
    expect(() => roundTrip(line)).toThrow(message);
    expect(() => roundTrip(line)).toThrow(`it is: ${line}`);
  });

  test("is either parsed or rejected as invalid, whatever its text", async () => {
    const word = fc.constantFrom(
      "5s",
      "1-2s",
      "kill",
      "n0",
      "n0->n1",
      "send",
      "[[:send",
      '"1"',
      "5]]",
      "/",
      "->",
    );
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.string(),
          fc.array(word).map((words) => words.join(" ")),
        ),
        (line) => {
          try {
            roundTrip(line);
          } catch (error) {
            expect(error).toHaveProperty("name", "InvalidValue");
          }
        },
      ),
    );
  });
});
