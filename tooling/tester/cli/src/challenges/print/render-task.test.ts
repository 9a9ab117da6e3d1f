import { listConditions, PARTS } from "@gossip-glomers/challenges";
import { expect, it } from "vitest";
import { getPart } from "../results.fixture.ts";
import { HINT_COUNT, renderGoal, renderHint, renderTask } from "./render-task.ts";

const SCREEN = { columns: 80, colours: false, interactive: false };
const OFFICIAL_PARTS = PARTS.filter(({ limit }) => limit !== null);
const HINT_NUMBERS = Array.from({ length: HINT_COUNT }, (_, index) => index + 1);

function renderPart(id: string): string {
  return OFFICIAL_PARTS.filter((part) => part.id === id)
    .map((part) => renderTask(part, undefined, SCREEN))
    .join("");
}

it.each(OFFICIAL_PARTS)(
  "the task of $id has example messages and conditions, and a goal of at most four lines",
  (part) => {
    expect(renderPart(part.id)).toMatch(/request +\{"type":.*\n +reply +\{"type":"\w+_ok".*To pass\n {2}- /s);
    expect(renderGoal(part, SCREEN).length).toBeLessThanOrEqual(4);
  },
);

it.each(OFFICIAL_PARTS)("the texts of $id have no marks left, and nothing of the playground", (part) => {
  const hints = HINT_NUMBERS.map((number) => renderHint(part, number, SCREEN));
  expect([renderPart(part.id), ...hints].join("\n")).not.toMatch(/\*|`(node|kv)\.\w|editor|click|starter/);
});

it.each([
  ["4", "seq-kv"],
  ["5b", "lin-kv"],
])("the task of %s shows the messages of %s", (id, service) => {
  expect(renderPart(id)).toMatch(new RegExp(`can send to ${service}.*"type":"cas".*"code":22`, "s"));
});

it.each(OFFICIAL_PARTS)("the task of $id lists each of its conditions", (part) => {
  const task = renderPart(part.id).replace(/\s+/g, " ");
  for (const { text } of listConditions(part)) expect(task).toContain(`- ${text.replaceAll("’", "'")}`);
});

it("a task in which every request must succeed shows no error reply", () => {
  expect(renderPart("6a")).not.toContain('"type":"error"');
});

it("a task states its limits in words", () => {
  expect(renderPart("3e")).toMatch(/stay below 20\.\n.*below 1000 ms\.\n.*below 2000 ms\./);
});

it.each(OFFICIAL_PARTS)("each hint of $id but the last ends with the command for the next", (part) => {
  const commands = HINT_NUMBERS.map(
    (number) => /challenges \w+ --hint \d$/.exec(renderHint(part, number, SCREEN))?.[0],
  );
  expect(commands).toEqual([`challenges ${part.id} --hint 2`, `challenges ${part.id} --hint 3`, undefined]);
});

it("a hint's title has its number, its part and its kind", () => {
  const [title] = renderHint(getPart("4"), 2, SCREEN).split("\n");
  expect(title).toMatch(/^Hint 2 of 3 for challenge 4, .*: the idea$/);
});
