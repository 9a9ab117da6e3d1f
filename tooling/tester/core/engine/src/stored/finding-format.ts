/**
 * Converts a finding to and from its JSON format, which `findings.json`, `row.json` and `check --json` share.
 * The format differs from `Finding` in one name: it calls a step's `isRootCause` field `isGuilty`.
 */
import type { Finding } from "@gossip-glomers/diagnostics";
import { isPlainObject } from "../workloads/define/schema.ts";

/** Returns a value for `JSON.stringify`. */
export function encodeFinding(finding: Pick<Finding, "story">): unknown {
  return renameStepField(finding, "isRootCause", "isGuilty");
}

/** Takes a value from `JSON.parse`. The caller must validate the result. */
export function decodeFinding(json: unknown): unknown {
  return renameStepField(json, "isGuilty", "isRootCause");
}

/** Keeps the order of the fields, and leaves anything that is not shaped like a finding unchanged. */
function renameStepField(finding: unknown, from: string, to: string): unknown {
  function renameInStep(step: unknown): unknown {
    if (!isPlainObject(step)) return step;
    return Object.fromEntries(
      Object.entries(step).map(([name, value]) => [name === from ? to : name, value]),
    );
  }

  function renameInCase(storyCase: unknown): unknown {
    if (!isPlainObject(storyCase) || !Array.isArray(storyCase.steps)) return storyCase;
    return { ...storyCase, steps: storyCase.steps.map(renameInStep) };
  }

  if (!isPlainObject(finding)) return finding;
  const story = renameInCase(finding.story);
  if (!isPlainObject(story) || !Array.isArray(story.others)) return finding;
  return { ...finding, story: { ...story, others: story.others.map(renameInCase) } };
}
