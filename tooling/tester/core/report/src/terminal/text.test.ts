import { splitShellWords } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { alignColumns, countRows, wrapCommand, wrapText } from "./text.ts";

test("an infinite width keeps any text on one line", () => {
  const text = "word ".repeat(1_000).trim();
  expect(wrapText(text, Number.POSITIVE_INFINITY)).toStrictEqual([text]);
  expect(wrapText(`${text} 漢字`, Number.POSITIVE_INFINITY)).toStrictEqual([`${text} 漢字`]);
});

test.each([
  ["", [""]],
  ["no word is cut but one that is too long alone", ["no word is cut but", "one that is too long", "alone"]],
  ["漢字漢字漢字漢字漢字漢字", ["漢字漢字漢字漢字漢字", "漢字"]],
])("wraps %j at 20 columns", (text, lines) => {
  expect(wrapText(text, 20)).toStrictEqual(lines);
});

test("alignColumns ignores colour codes when it measures cells", () => {
  expect(
    alignColumns([
      ["run", "ours"],
      ["\u001b[1mstore/echo\u001b[22m", "VALID"],
    ]),
  ).toBe("run         ours\n\u001b[1mstore/echo\u001b[22m  VALID");
});

test("wrapping keeps a word in double quotes whole, and loses no unmatched quote", () => {
  expect(wrapCommand(`echo "a b" it's`, 8)).toStrictEqual(["echo \\", '"a b" \\', "it's"]);
});

test("a command is wrapped only between its words, and stays the same command", () => {
  const command = String.raw`glomers test --at '1-3s cut n0' --bin 'it'\''s a node' --module ./a-long-name --seed 7`;
  for (let columns = 24; columns < command.length; columns++) {
    const lines = wrapCommand(command, columns);
    for (const line of lines) expect(line.length).toBeLessThanOrEqual(columns);
    for (const line of lines.slice(0, -1)) expect(line).toMatch(/ \\$/);
    expect(lines.flatMap((line) => splitShellWords(line.replace(/ \\$/, "")))).toEqual(
      splitShellWords(command),
    );
  }
});

test("a time is not separated from its unit", () => {
  expect(wrapText("it arrives at 10.435 s or so", 21)).toStrictEqual(["it arrives at", "10.435 s or so"]);
});

test("countRows counts empty and wrapped lines, but not colour codes", () => {
  const lines = ["", "x".repeat(81), `\u001b[31m${"x".repeat(80)}\u001b[39m`];
  expect(countRows(lines.join("\n"), 80)).toBe(4);
});

test.each([",", "→", "/"])("numbers that are joined by %j stay whole", async (separator) => {
  await fc.assert(
    fc.property(
      fc.array(fc.integer(), { minLength: 20 }),
      fc.integer({ min: 20, max: 60 }),
      (list, width) => {
        const lines = wrapText(`it read [${list.join(separator)}] later`, width);
        expect(lines.join("\n").match(/-?\d+/g)?.map(Number)).toEqual(list);
        expect(lines.filter((line) => line.length > width || line.startsWith(","))).toEqual([]);
      },
    ),
  );
});
