/** Nodes of several languages lose values, and the story of each is held against what they really said: is all of it true? */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { StoryCase } from "../../src/story.ts";
import { checkSetFull } from "../checkers-with-findings.ts";
import { type Gossip, gossipIn, type Language } from "./gossip.ts";

const LANGUAGES: readonly (readonly [name: string, language: Language])[] = [
  ["a list", ({ fresh, n }) => ({ type: "gossip", n, messages: [...fresh] })],
  ["a text", ({ fresh, n }) => ({ type: "gossip", n, values: fresh.map((value) => `${value};`).join("") })],
  [
    "a list by node, with a clock",
    ({ src, fresh, n, log }) => ({
      type: "gossip",
      gossip: { [src]: [...fresh] },
      clock: { n0: n, n1: log.length },
    }),
  ],
  [
    "runs, as ours have them",
    ({ src, fresh, n, log }) => ({
      type: "gossip",
      n,
      have: [[`${src}:life`, log.length]],
      runs: [[`${src}:life`, log.length - fresh.length, [...fresh]]],
    }),
  ],
  [
    "names of fields",
    ({ fresh, n }) => ({ type: "sync", n, seen: Object.fromEntries(fresh.map((value) => [value, true])) }),
  ],
  [
    "pairs of a counter and a value",
    ({ fresh, log }) => ({ type: "sync", log: fresh.map((value) => [log.indexOf(value), value]) }),
  ],
  [
    "objects",
    ({ fresh, n }) => ({
      type: "gossip",
      items: fresh.map((value, place) => ({ value, place, hops: n % 4 })),
    }),
  ],
  [
    "a list beside the greatest value",
    ({ fresh, log }) => ({ type: "gossip", greatest: Math.max(...log), values: [...fresh] }),
  ],
];

/** Nobody can see the values of these. */
const CIPHERS: readonly (readonly [name: string, language: Language])[] = [
  [
    "counters and values in one list",
    ({ fresh, log }) => ({ type: "gossip", log: fresh.flatMap((value) => [log.indexOf(value), value]) }),
  ],
];

const seeds = fc.integer({ min: 0, max: 2 ** 31 });

interface Told extends Pick<StoryCase, "headline" | "because" | "steps"> {
  readonly value: number;
  readonly text: string;
}

/** The stories of all missing values; only the first of each finding is told in full, the others by their steps. */
function storiesOf({ run }: Gossip): readonly Told[] {
  return checkSetFull(run).findings.flatMap(({ story }) => {
    const first = { ...story, label: "" };
    return [first, ...story.others].map((one, place) => ({
      ...one,
      value: Number(/gives (\d+)/.exec(one.steps.map(({ sentence }) => sentence).join())?.[1]),
      text: place === 0 ? `${story.headline} ${story.because}` : "",
    }));
  });
}

/** What a story says that is not so; null if all of it is true. */
function lieIn({ run, carried }: Gossip, { value, text, steps }: Told): string | null {
  const holding = [...run.messages.values()].filter(({ id }) => carried.get(id)?.includes(value));
  const arrived = holding.filter(({ id }) => run.deliveries.has(id));
  for (const { role, message, node, sentence } of steps) {
    // A message that is quoted speaks for itself.
    const isTelling = (role === "told" || role === "lost") && !/^\w+ sends \w+ "\w+": /.test(sentence);
    if (isTelling && !holding.some(({ id }) => id === message)) return `${sentence} (message ${message})`;
    const mute =
      role === "silence" && /hears from peers/.test(sentence) && arrived.some(({ dest }) => dest === node);
    const quiet = /tells no other node/.test(sentence) && holding.some(({ src }) => src === node);
    if (mute || quiet) return sentence;
  }
  const unheard: readonly string[] = /^(.*) never heard of/.exec(text)?.[1]?.match(/n\d/g) ?? [];
  if (arrived.some(({ dest }) => unheard.includes(dest))) return text;
  const [, src, dest] = /(n\d) told (n\d)(?: of \d+)?(?: only)? once/.exec(text) ?? [];
  const attempts = holding.filter((message) => message.src === src && message.dest === dest);
  if (src !== undefined && attempts.length !== 1) return text;
  return null;
}

describe.each(LANGUAGES)("%s", (_, language) => {
  test("no claim is false", () => {
    fc.assert(
      fc.property(seeds, (seed) => {
        const gossip = gossipIn(language, seed);
        for (const story of storiesOf(gossip)) expect(lieIn(gossip, story)).toBeNull();
      }),
      { numRuns: 12 },
    );
  });

  test("is understood: each story has a guilty step", () => {
    const told = [1, 2, 3, 4, 5].flatMap((seed) => storiesOf(gossipIn(language, seed)));
    const understood = told.filter(({ steps }) => steps.some(({ isGuilty }) => isGuilty === true));
    expect(told.length).toBeGreaterThan(10);
    expect(understood).toHaveLength(told.length);
  });
});

test.each(CIPHERS)("of messages with %s nothing is said", (_, language) => {
  fc.assert(
    fc.property(seeds, (seed) => {
      const gossip = gossipIn(language, seed);
      for (const story of storiesOf(gossip)) {
        expect(lieIn(gossip, story)).toBeNull();
        expect(story.text).not.toMatch(/ told | to tell |heard/);
      }
    }),
    { numRuns: 12 },
  );
});
