/**
 * Golden tests of explanations. Each folder of `stories/` has the trace of a small run and the text of its
 * findings. The node has one bug, after which the folder is named, or is correct and must not be accused.
 *
 * To update the texts, run `npx -y pnpm@12 exec vitest run test/stories.test.ts -u`, and read the diff.
 */

import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { runOfEvents } from "@gossip-glomers/trace";
import { readTrace } from "@gossip-glomers/trace/store";
import { describe, expect, test } from "vitest";
import { countConversation } from "../src/conversation/conversation.ts";
import type { Finding } from "../src/finding/finding.ts";
import { renderFinding } from "../src/finding/render-finding.ts";
import type { Story } from "../src/finding/story.ts";
import { expandToWholeRun } from "../src/steps/whole-run.ts";
import { judgeAndDiagnose } from "./checkers-with-findings.ts";
import { chooseChecker } from "./choose-checker.ts";
import { formatStory } from "./format-story.ts";
import { verifyConversation } from "./proofs/messages.ts";
import { readRawTrace } from "./proofs/raw-trace.ts";
import { chooseDecoder } from "./proofs/value-decoders.ts";
import { verifyFindings } from "./proofs/verify-findings.ts";
import { verifyWholeRun } from "./proofs/whole-run.ts";
import { STORIES } from "./stories-folder.ts";
import { findOverlongStories } from "./story-limits.ts";

const stories: Story[] = [];
const firstStories = new Map<string, Story | undefined>();
let wholeRunCount = 0;

describe.each(listFolder(STORIES))("%s", (name) => {
  const directory = join(STORIES, name);
  const { header, events } = readTrace(directory);
  const run = runOfEvents(events);
  const { findings } = judgeAndDiagnose(run, chooseChecker(header), {
    availability: null,
    maelstromCompat: false,
  });
  stories.push(...findings.map(({ story }) => story));
  firstStories.set(name, findings[0]?.story);

  test("matches story.txt", async () => {
    const text = findings.length === 0 ? "Nothing was found." : findings.map(formatStory).join("\n\n");
    await expect(`${text}\n`).toMatchFileSnapshot(join(directory, "story.txt"));
  });

  test("can be rendered again from a JSON copy of its phrases", () => {
    for (const finding of findings) {
      const copy: Finding = JSON.parse(JSON.stringify(finding));
      expect(copy).toEqual(finding);
      expect(renderFinding(copy, {})).toEqual(finding);
    }
  });

  test("says nothing false", () => {
    const { problems } = verifyFindings(findings, events, chooseDecoder(header.workload, events));
    expect(problems).toEqual([]);
    expect(
      verifyConversation(
        countConversation(run),
        readRawTrace(events, () => []),
      ),
    ).toEqual([]);
  });

  test("names the node that the diagram marks", () => {
    for (const { story } of findings)
      for (const { role, node, sentence } of story.steps) {
        const [, named = node] = role === "answer" ? (/^(n\d+) /.exec(sentence) ?? []) : [];
        expect(`${named}: ${sentence}`).toBe(`${node}: ${sentence}`);
      }
  });

  test("as a whole run, draws or counts each message once", () => {
    for (const view of ["screen", "full-report"] as const) {
      const whole = findings[0] && expandToWholeRun(run, findings[0], view);
      if (whole) wholeRunCount++;
      expect(whole ? verifyWholeRun(whole.story.steps, events) : []).toEqual([]);
    }
  });

  test("keeps to the length limits, and marks at most one root cause", () => {
    expect(findOverlongStories(findings)).toEqual([]);
    for (const { story } of findings)
      expect(story.steps.filter(({ isRootCause }) => isRootCause).length).toBeLessThanOrEqual(1);
  });
});

test("a story says if the messages that it quotes may belong to other requests", () => {
  const listQuotes = (name: string) => firstStories.get(name)?.phrases.quotes.map(({ id }) => id);
  expect(listQuotes("lin-kv--paxos-refuses-what-may-be-chosen")).toEqual(["detail-other-requests"]);
  expect(listQuotes("g-counter--stores-while-it-stores")).toEqual(["detail-acknowledged-adds"]);
});

test("many of the runs are small enough to be shown whole", () => {
  expect(wholeRunCount).toBeGreaterThan(100);
});

test("no story contains a value that was printed wrongly", () => {
  const ids = stories.flatMap(({ steps }) =>
    steps.flatMap(({ message, operation }) => [message ?? 0, operation ?? 0]),
  );
  expect(ids.filter((id) => typeof id !== "number")).toEqual([]);
  expect(JSON.stringify(stories)).not.toMatch(/\[object |undefined|NaN/);
});
