import { NS_PER_SECOND, type Operation, printEdn, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkKafka } from "../../src/maelstrom/kafka.ts";
import { historyOf } from "../script-lines.ts";

const FIRST_SEND = '0 invoke send [[:send "7" 1]]\n0 ok send [[:send "7" [0 1]]]';
const SECOND_SEND_BEGINS = '0 invoke send [[:send "7" 2]]';
const SECOND_SEND_ENDS = '0 ok send [[:send "7" [1 2]]]';
const SENDS = [FIRST_SEND, SECOND_SEND_BEGINS, SECOND_SEND_ENDS];

const assign = (process: number) => `${process} invoke assign ["7"]\n${process} ok assign ["7"]`;
const poll = (process: number, pairs: string) =>
  `${process} invoke poll [[:poll]]\n${process} ok poll [[:poll {"7" [${pairs}]}]]`;

/** In the end, another consumer gets both messages. Operations are a second apart. */
function hasUnseenAtEnd(lines: readonly string[]): boolean {
  const history = historyOf([...lines, assign(9), poll(9, "[0 1] [1 2]")].join("\n")).map(
    (op): Operation => ({
      ...op,
      time: op.index * NS_PER_SECOND,
      ...(op.f === "assign" && { seekToBeginning: true }),
    }),
  );
  const { valid, result } = checkKafka(runOfHistory(history));
  return valid === false && printEdn(result).includes("unseen-at-end");
}

describe("a final consumer that lacks a message", () => {
  const emptyPolls = (count: number) => Array.from({ length: count }, () => poll(1, ""));

  test("fails if it has got past the message's offset", () => {
    expect(hasUnseenAtEnd([...SENDS, assign(1), poll(1, "[1 2]")])).toBe(true);
  });

  test("fails if its polls have been empty for five seconds", () => {
    expect(hasUnseenAtEnd([...SENDS, assign(1), poll(1, "[0 1]"), ...emptyPolls(4)])).toBe(true);
  });

  test("may only be slow if they have been empty for less", () => {
    expect(hasUnseenAtEnd([...SENDS, assign(1), poll(1, "[0 1]"), ...emptyPolls(3)])).toBe(false);
  });

  test("is not accused if the send was still under way when it began", () => {
    const overlapping = [FIRST_SEND, SECOND_SEND_BEGINS, assign(1), SECOND_SEND_ENDS];
    expect(hasUnseenAtEnd([...overlapping, poll(1, "[0 1]"), ...emptyPolls(4)])).toBe(false);
  });
});
