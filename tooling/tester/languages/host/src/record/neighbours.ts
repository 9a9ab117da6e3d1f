/**
 * Samples the executions around a *story*, which is the set of executions directly involved in a failure.
 * With the sample, a report can follow a value beyond the messages that it cites. A run has thousands of
 * executions, but they take only a few distinct paths through the code, so a few per path are enough.
 */
import { countBefore } from "@gossip-glomers/trace";
import type { Draft } from "./drafts.ts";

/**
 * A story can be long, for example in a message storm. We sample neighbours only for its first N and last N
 * executions.
 */
const EXECUTIONS_PER_END = 6;

/**
 * Returns the story's executions plus a sample of related executions.
 *
 * First, we group the executions on the story's nodes by code path. From each group, we take the executions
 * just before and after a story execution. Then we add executions that sent or handled any message in that
 * sample, up to a few per node and code path.
 */
export function addNeighbours(story: readonly Draft[], all: readonly Draft[]): ReadonlySet<Draft> {
  const drafts = all.filter(({ lines }) => lines.length > 0).sort((a, b) => getStart(a) - getStart(b));
  const nodes = new Set(story.map(({ node }) => node));
  const local = drafts.filter(({ node }) => nodes.has(node));
  const ends = new Set([...story.slice(0, EXECUTIONS_PER_END), ...story.slice(-EXECUTIONS_PER_END)]);
  const sample = new Set(story);
  for (const samePath of Map.groupBy(local, toPathKey).values()) {
    for (const draft of ends) {
      const index = countBefore(samePath, getStart, getStart(draft));
      const next = samePath[index] === draft ? index + 1 : index;
      for (const neighbour of [samePath[index - 1], samePath[next]]) {
        if (neighbour !== undefined) sample.add(neighbour);
      }
    }
  }
  const ids = new Set([...sample].flatMap(listMessages));
  const partners = drafts.filter((draft) => listMessages(draft).some((id) => ids.has(id)));
  for (const samePath of Map.groupBy(partners, toPathKey).values()) {
    for (const draft of samePath.slice(0, EXECUTIONS_PER_END)) sample.add(draft);
    for (const draft of samePath.slice(-EXECUTIONS_PER_END)) sample.add(draft);
  }
  return sample;
}

function getStart({ lines }: Draft): number {
  return lines[0]?.order ?? 0;
}

function toPathKey({ node, type, counts }: Draft): string {
  return `${node} ${type} ${[...counts.keys()].map(({ line }) => line).sort()}`;
}

function listMessages({ message, lines }: Draft): number[] {
  const ids = lines.flatMap(({ messages }) => messages);
  return message === null ? ids : [message, ...ids];
}
