import { expect, test } from "vitest";
import { layOutOffer } from "./command-layout.ts";

const SENTENCE = "The results are correct, but a limit was missed. To skip to challenge 3e:";
const COMMAND = "glomers challenges 3e --module some/long/folder/node.mjs";

test("in a narrow terminal, only the command of an offer gets backslashes", () => {
  expect(layOutOffer(SENTENCE, COMMAND, { interactive: true, columns: 50 }).split("\n")).toEqual([
    "The results are correct, but a limit was missed.",
    "To skip to challenge 3e:",
    "glomers challenges 3e --module \\",
    "some/long/folder/node.mjs",
  ]);
});

test("piped output keeps an offer on one line", () => {
  expect(layOutOffer(SENTENCE, COMMAND, { interactive: false, columns: 50 })).toBe(`${SENTENCE} ${COMMAND}`);
});
