/**
 * The stories of recorded runs, as a reader gets them. Each folder of `stories/` has the trace of a small run of a node with one
 * planted fault, after which it is named, or of a correct one that must not be accused, and what is told of it.
 * Each claim is held against the raw trace.
 *
 * To look at new wording: `npx -y pnpm@12 exec vitest run test/stories.test.ts -u`, then read the diff.
 */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { runOfEvents } from "@gossip-glomers/checkers";
import { readTrace } from "@gossip-glomers/history/store";
import { describe, expect, test } from "vitest";
import type { Finding } from "../src/finding.ts";
import type { Story } from "../src/story.ts";
import { renderFinding } from "../src/wording/render.ts";
import { judgeAndDiagnose } from "./checkers-with-findings.ts";
import { chooseChecker } from "./choose-checker.ts";
import { formatStory } from "./format-story.ts";
import { chooseDecoder } from "./proofs/value-decoders.ts";
import { verifyFindings } from "./proofs/verify-findings.ts";
import { findOverlongStories } from "./story-limits.ts";

const STORIES = join(import.meta.dirname, "stories");
const stories: Story[] = [];

describe.each(readdirSync(STORIES))("%s", (name) => {
  const directory = join(STORIES, name);
  const { header, events } = readTrace(directory);
  const { findings } = judgeAndDiagnose(runOfEvents(events), chooseChecker(header), {
    availability: null,
    maelstromCompat: false,
  });
  stories.push(...findings.map(({ story }) => story));

  test("is told as before", async () => {
    const told = findings.length === 0 ? "Nothing was found." : findings.map(formatStory).join("\n\n");
    await expect(`${told}\n`).toMatchFileSnapshot(join(directory, "story.txt"));
  });

  test("can be rendered again from a JSON copy of its phrases", () => {
    for (const { claims: _, ...finding } of findings) {
      const copy: Finding = JSON.parse(JSON.stringify(finding));
      expect(copy).toEqual(finding);
      expect(renderFinding(copy, {})).toEqual(finding);
    }
  });

  test("claims nothing false", () => {
    const { problems } = verifyFindings(findings, events, chooseDecoder(header.workload, events));
    expect(problems).toEqual([]);
  });

  test("names the node that the diagram marks", () => {
    for (const { story } of findings)
      for (const { role, node, sentence } of story.steps) {
        const [, named = node] = role === "answer" ? (/^(n\d+) /.exec(sentence) ?? []) : [];
        expect(`${named}: ${sentence}`).toBe(`${node}: ${sentence}`);
      }
  });

  test("has its messages in the order of the trace", () => {
    const sent = events.flatMap((event) => (event.kind === "send" ? event.id : []));
    for (const { story } of findings) {
      const told = story.steps.flatMap(({ message }) => message ?? []);
      expect(told).toEqual(sent.filter((id) => told.includes(id)));
    }
  });

  test("is told briefly, with one step to look at", () => {
    expect(findOverlongStories(findings)).toEqual([]);
    for (const { story } of findings)
      expect(story.steps.filter(({ isGuilty }) => isGuilty).length).toBeLessThanOrEqual(1);
  });
});

test("a story says if the messages that it quotes may belong to other requests", () => {
  const quotesOf = (text: string) => stories.find(({ headline }) => headline.includes(text))?.quotes ?? [];
  expect(quotesOf("No write ever succeeded, of 45")).toEqual([
    expect.stringContaining("n0 was also handling"),
  ]);
  expect(quotesOf("n1 answered 36, but the adds sum to 63")).toEqual([
    expect.stringMatching(/^acknowledged/),
  ]);
});

test("no id or value is an object that cannot be printed", () => {
  const ids = stories.flatMap(({ steps }) =>
    steps.flatMap(({ message, operation }) => [message ?? 0, operation ?? 0]),
  );
  expect(ids.filter((id) => typeof id !== "number")).toEqual([]);
  expect(JSON.stringify(stories)).not.toMatch(/\[object |undefined|NaN/);
});
