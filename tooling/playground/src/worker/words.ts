/** Stories are told for nodes in any language. Here they are in the words of JavaScript, and of the lessons. */
import type { Run, Story } from "@gossip-glomers/checkers";
import { isExactRecord, printExactJson, type SendEvent } from "@gossip-glomers/history";
import { carriesNothing } from "@gossip-glomers/report/why";

const WORDS: readonly (readonly [RegExp, string])[] = [
  [/\bnil\b/g, "null"],
  // Of `{:number 5}`.
  [/(?<=[{ ]):(\w+) /g, "$1: "],
  [/\bthe node's name\b/g, "node.id"],
  [
    /To Maelstrom the (\w+) may or may not have happened\./,
    "The client cannot tell whether the $1 happened.",
  ],
  [/Add each value in it\./, "Did a node send a list inside a list, or add a whole list as one value?"],
  [/Send it again until it is acknowledged/, "Send it again until a reply comes"],
  [/never showed (\d+)/, "never showed the number $1"],
  [
    /Answer to the src of the request\..*/,
    "Nodes are called n0, n1 and so on. Loop over a list with for…of.",
  ],
  [/Was it not set yet\?/, "NaN arrives as null, too."],
  [
    /What keeps two nodes from making the same id\?|Does one node run into the other's range\?/,
    "Put node.id into the id.",
  ],
  [/(seq-kv may return old values\. ).*/, "$1Before reading, call store.sync()."],
  [
    /Does it add to what it read last\?|A cas would have noticed\./,
    "Use store.update: it starts over if another node has written.",
  ],
];

export function inJavaScript(story: Story, run: Run): Story {
  const told = translated(story);
  const because = told.because + emptied(story, run);
  return { ...told, because, others: story.others.map(translated) };
}

export const say = (text: string): string =>
  WORDS.reduce((said, [word, ours]) => said.replace(word, ours), text);

function translated<T extends Pick<Story, "headline" | "because" | "steps">>(story: T): T {
  return {
    ...story,
    headline: say(story.headline),
    because: say(story.because),
    steps: story.steps.map((step) => ({ ...step, sentence: say(step.sentence) })),
  };
}

/**
 * A message is copied when it is sent. Whoever empties the list that was in it, and sends that again, repeats nothing; but their code
 * looks as if it did.
 */
function emptied({ steps }: Story, { messages }: Run): string {
  const lost = messages.get(steps.find(({ role }) => role === "lost")?.message ?? -1);
  if (lost === undefined) return "";
  const type = typeOf(lost);
  const empty = [...messages.values()].filter(
    (one) =>
      one.src === lost.src &&
      one.dest === lost.dest &&
      one.at > lost.at &&
      typeOf(one) === type &&
      carriesNothing(one.body) &&
      printExactJson(one.body).includes("[]"),
  );
  if (empty.length === 0) return "";
  return ` Later, ${lost.src} sent ${lost.dest} ${empty.length} “${type}” without any value. Had the list been emptied?`;
}

function typeOf({ body }: SendEvent): string {
  return isExactRecord(body) ? String(body.type) : "";
}
