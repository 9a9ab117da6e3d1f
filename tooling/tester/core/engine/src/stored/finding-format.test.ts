import { type Finding, phrase, plainFinding, type StoryStep } from "@gossip-glomers/diagnostics";
import { createMemoryFiles } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { readStoredFindings, toFindingsFile } from "./stored-findings.ts";
import { readStoredPart, toPartFile } from "./stored-part.ts";

const text = phrase("stored-text", { text: "n0 replies" });
const step: StoryStep = { role: "answer", at: 1, isRootCause: true, phrase: text, sentence: "n0 replies" };
const headline = phrase("stored-verdict");
const plain = plainFinding("stored-verdict", "warning", { headline, because: [] });
const otherCase = {
  label: "another case",
  headline: "",
  because: "",
  steps: [step],
  phrases: { label: text, headline, because: [] },
};
const finding: Finding = { ...plain, story: { ...plain.story, steps: [step], others: [otherCase] } };

const findingsFile = toFindingsFile([finding]);
const partFile = toPartFile({ challenge: "1", run: "official", outcome: "failed", shortfalls: [], finding });

test.each([findingsFile, partFile])("$path marks a root cause with isGuilty in every case", ({ content }) => {
  const json = new TextDecoder().decode(content);
  expect(json.match(/"at":1,"isGuilty":true,"phrase"/g)).toHaveLength(2);
  expect(json).not.toContain("isRootCause");
});

test("a stored root cause is read back as isRootCause", () => {
  const files = createMemoryFiles(
    new Map([findingsFile, partFile].map(({ path, content }) => [`run/${path}`, content])),
  );
  expect(readStoredFindings("run", files)[0]).toEqual(finding);
  expect(readStoredPart("run", files)?.finding).toEqual(finding);
});
