/** Checks of steps that state more than what their message says. */

import type { Finding } from "../../src/finding.ts";
import type { StoryStep } from "../../src/story.ts";
import { carriersTo, isClient, type RawTrace } from "./raw-trace.ts";

const WITHOUT = /^(\w+) sends (\w+) "(.*)" without (\d+)$/;
const WITH = /a message with ("?)(-?\d+)\1 in it/;

const speaksForSilence = ({ role, sentence }: StoryStep): boolean =>
  role === "silence" && /^\w+ (answers|confirms)\b/.test(sentence);

/** Steps that say of a message that it lacks a value, though it has it, or its sender did not know of it. */
export function verifySteps(findings: readonly Finding[], raw: RawTrace): readonly string[] {
  const stories = findings.flatMap(({ story }) => [story, ...story.others]);
  const wrong = stories.flatMap(({ steps }) => falseMarks(steps, raw));
  const isSo = ({ sentence, message }: StoryStep) => {
    const [, quote, value] = WITH.exec(sentence) ?? [];
    const body = raw.messages.find(({ id }) => id === message)?.body;
    return value === undefined || JSON.stringify(body)?.includes(`"${value}"`) === (quote === '"');
  };
  return [
    ...wrong,
    ...stories.flatMap(({ steps }) => steps.filter(speaksForSilence).map(({ sentence }) => sentence)),
    ...stories.flatMap(({ steps }) => steps.filter((step) => !isSo(step)).map(({ sentence }) => sentence)),
    ...stories
      .flatMap(({ steps }) => steps)
      .flatMap(({ sentence, message }) => {
        const [, from = "", to, type, value] = WITHOUT.exec(sentence) ?? [];
        if (value === undefined) return [];
        const sent = raw.messages.find(({ id }) => id === message);
        const isSo =
          [sent?.src, sent?.dest, sent?.body.type].join() === [from, to, type].join() &&
          sent?.values.includes(Number(value)) === false &&
          carriersTo(raw, from, sent.sent).some(({ values }) => values.includes(Number(value)));
        return isSo ? [] : [sentence];
      }),
  ];
}

/** Nodes that are marked as told of the value where they were not yet, and those that were told and are not marked. */
function falseMarks(steps: readonly StoryStep[], raw: RawTrace): readonly string[] {
  const value = Number(/ gives (-?\d+) to /.exec(steps.map(({ sentence }) => sentence).join("\n"))?.[1]);
  if (!steps.some(({ gives = [] }) => gives.length > 0)) return [];
  const nodes = new Set(steps.flatMap(({ node = "", to = "" }) => [node, to]));
  const marked = new Map<string, number>();
  return steps.flatMap(({ sentence, at, arrives = at, gives = [] }) => {
    const wrong = [...nodes].filter((node) => {
      const came = carriersTo(raw, node, Number.POSITIVE_INFINITY).filter(({ values }) =>
        values.includes(value),
      );
      // A client's request is marked as soon as it is sent.
      const first = Math.min(
        ...came.map(({ src, sent, arrived }) => raw.timeAt(isClient(src) ? sent : arrived)),
      );
      const since = marked.get(node) ?? Number.POSITIVE_INFINITY;
      return since > at ? first < at : first > at;
    });
    for (const node of gives) marked.set(node, Math.min(marked.get(node) ?? arrives, arrives));
    return wrong.map((node) => `Whether ${node} was told of ${value} is marked wrongly at: ${sentence}`);
  });
}
