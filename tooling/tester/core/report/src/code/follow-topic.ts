/** Finds the lines of an execution that are about the key or the lost value of a failure. */
import type { FailureTopic } from "@gossip-glomers/diagnostics";
import { bodyField, type ExecutedLine, type Run, type SendEvent } from "@gossip-glomers/trace";
import type { LineTree } from "./line-tree.ts";

/**
 * A numeric variable counts as the key only if its name matches this pattern. An offset or index could equal
 * the key by coincidence.
 */
const KEY_NAME = /key|^k$/i;

/** Returns the names of the line's variables that hold the failing key or value. */
export function listTopicNames({ values }: ExecutedLine, { key, value }: FailureTopic): string[] {
  const holdsTopic = (name: string, text: string): boolean =>
    key === undefined ? text === value : text === `"${key}"` || (text === key && KEY_NAME.test(name));
  return values.filter(({ name, text }) => holdsTopic(name, text)).map(({ name }) => name);
}

/**
 * Drops the loop iterations that do not involve the failing key or value. Leaves a loop intact if that would
 * drop every iteration or a `pinned` line. Repeated calls, as in `forEach(async …)`,
 * also count as iterations.
 */
export function keepTopicIterations(
  lines: readonly ExecutedLine[],
  tree: LineTree,
  topic: FailureTopic,
  run: Run,
  pinned: readonly ExecutedLine[],
): readonly ExecutedLine[] {
  const kept = new Set(lines);
  const subtrees = new Set(lines.flatMap((line) => tree.listSubtrees(line)));
  for (const siblings of Map.groupBy(subtrees, ({ key }) => key).values()) {
    const iterations = siblings.map((subtree) => subtree.lines.filter((line) => kept.has(line)));
    const others = iterations.filter((iteration) => !isAboutTopic(iteration, topic, run));
    const dropped = others.flat();
    if (others.length === iterations.length || dropped.some((line) => pinned.includes(line))) continue;
    for (const line of dropped) kept.delete(line);
  }
  return [...kept];
}

/**
 * Looks for the key on every line of the iteration. The loop variable is not enough, because it may be an
 * index or a pair.
 */
function isAboutTopic(iteration: readonly ExecutedLine[], topic: FailureTopic, run: Run): boolean {
  const { key } = topic;
  const naming = key === undefined ? iteration.slice(0, 1) : iteration;
  const sent = iteration.flatMap(({ messages }) => messages.flatMap((id) => run.messages.get(id) ?? []));
  if (key !== undefined && sent.some((message) => hasKey(message, key))) return true;
  // Match substrings, because a loop over peers may bind an object that contains the peer's name.
  const element = iteration[0]?.values.at(-1)?.text ?? "";
  if (topic.value?.startsWith('"') && element.includes(topic.value)) return true;
  return naming.some((line) => listTopicNames(line, topic).length > 0);
}

/** Compares keys as text. A message may contain the key as a number, or as part of a name such as "log/7". */
function hasKey(message: SendEvent, key: string): boolean {
  const field = bodyField(message, "key");
  if (typeof field === "number") return String(field) === key;
  return field === key || (typeof field === "string" && field.split(/[^a-z\d]/i).includes(key));
}
