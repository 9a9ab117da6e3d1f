/** Ties the hints and conditions to the nodes in `test/course`, which the slower tiers grade. */
import { getTask, listConditions } from "@gossip-glomers/challenges";
import { expect, test } from "vitest";
import { listBrokenNodes } from "../../test/course/broken-nodes.ts";
import { followGuide, followOutline } from "../../test/course/hint-nodes.ts";
import { getGuide } from "./guides.ts";
import { getPart, STEPS } from "./steps.ts";

/** Joins the lines of code and of comments, so that neither indentation nor wrapping matters. */
function joinLines(text: string): string {
  return text.replace(/\s*\n\s*(\/\/|\*)?\s*/g, " ");
}

test.each(STEPS)("a node quotes every step of the terminal's last hint for $id", (step) => {
  const source = joinLines(followOutline(step));
  for (const text of getTask(step.id).outline) expect(source).toContain(text);
});

test.each(STEPS)("a node contains the code of the playground's last hint for $id", (step) => {
  const source = followGuide(step);
  const lines = (getGuide(step).solution.code ?? "").split("\n").map((line) => line.trim());
  for (const line of lines.filter((text) => !text.startsWith("//"))) expect(source).toContain(line);
});

test.each(STEPS)("each condition of $id has a node that breaks it", (step) => {
  const broken = listBrokenNodes().filter((node) => node.step === step.id);
  const conditionIds = listConditions(getPart(step)).map(({ id }) => id);
  expect(new Set(broken.map(({ condition }) => condition))).toEqual(new Set(conditionIds));
});
