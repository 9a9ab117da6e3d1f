/**
 * Explanations infer which fields carry values. These tests check them against the actual contents, in many
 * message formats.
 */
import type { SendEvent } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Story, StoryCase, StoryStep } from "../../src/finding/story.ts";
import { checkSetFull } from "../checkers-with-findings.ts";
import { withoutDeliveryNotes } from "../proofs/steps.ts";
import { type GossipRun, generateLossyGossip, type MessageFormat } from "./lossy-gossip.ts";

const READABLE_FORMATS: { readonly [name: string]: MessageFormat } = {
  "a list": ({ delta, seq }) => ({ type: "gossip", n: seq, messages: [...delta] }),
  "a string": ({ delta, seq }) => ({
    type: "gossip",
    n: seq,
    values: delta.map((value) => `${value};`).join(""),
  }),
  "a list for each node, beside a vector clock": ({ src, delta, seq, log }) => ({
    type: "gossip",
    gossip: { [src]: [...delta] },
    clock: { n0: seq, n1: log.length },
  }),
  "a segment of a log, beside a version vector": ({ src, delta, seq, log }) => ({
    type: "gossip",
    n: seq,
    have: [[`${src}:life`, log.length]],
    runs: [[`${src}:life`, log.length - delta.length, [...delta]]],
  }),
  "the keys of an object": ({ delta, seq }) => ({
    type: "sync",
    n: seq,
    seen: Object.fromEntries(delta.map((value) => [value, true])),
  }),
  "pairs of index and value": ({ delta, log }) => ({
    type: "sync",
    log: delta.map((value) => [log.indexOf(value), value]),
  }),
  "a list of objects": ({ delta, seq }) => ({
    type: "gossip",
    items: delta.map((value, place) => ({ value, place, hops: seq % 4 })),
  }),
  "a list beside the greatest value": ({ delta, log }) => ({
    type: "gossip",
    greatest: Math.max(...log),
    values: [...delta],
  }),
};

/** Indexes and values alternate in one list, so no field holds only values. */
const AMBIGUOUS_FORMAT: MessageFormat = ({ delta, log }) => ({
  type: "gossip",
  log: delta.flatMap((value) => [log.indexOf(value), value]),
});

type Case = Story | StoryCase;

function listCases({ run }: GossipRun): readonly Case[] {
  return checkSetFull(run).findings.flatMap(({ story }) => [story, ...story.others]);
}

async function forManySeeds(check: (seed: number) => void): Promise<void> {
  await fc.assert(fc.property(fc.integer({ min: 0, max: 2 ** 31 }), check), { numRuns: 12 });
}

/** Returns the sentences of a case that contradict what the messages really carried. */
function findFalseStatements({ run, valuesByMessageId }: GossipRun, storyCase: Case): readonly string[] {
  const add = storyCase.steps.map(({ phrase }) => phrase).find((phrase) => phrase.id === "step-gives-value");
  const value = Number(add?.params.value.edn);
  const carriers = [...run.messages.values()].filter(({ id }) => valuesByMessageId.get(id)?.includes(value));
  const receivers = carriers.filter(({ id }) => run.deliveries.has(id)).map(({ dest }) => dest);

  const falseStatements = storyCase.steps
    .filter((step) => isFalseStep(step, carriers))
    .map(({ sentence }) => sentence);

  const { headline, because } = storyCase.phrases;
  if (headline?.id === "value-missing" && headline.params.absence === "never-received") {
    if (headline.params.nodes.some((node) => receivers.includes(node)))
      falseStatements.push(storyCase.headline);
  }
  for (const { id, params } of because) {
    if (id !== "write-lost") continue;
    const attempts = carriers.filter(({ src, dest }) => src === params.from && dest === params.to);
    if (attempts.length !== params.attemptCount) falseStatements.push(storyCase.because);
  }
  return falseStatements;
}

function isFalseStep(step: StoryStep, carriers: readonly SendEvent[]): boolean {
  const { id } = withoutDeliveryNotes(step.phrase);
  const isCarrier = carriers.some((carrier) => carrier.id === step.message);
  return isCarrier ? id === "step-sends-without" : id === "step-carries-value";
}

describe.each(Object.entries(READABLE_FORMATS))("values in %s", (_, format) => {
  test("get no false statement", async () => {
    await forManySeeds((seed) => {
      const gossip = generateLossyGossip(format, seed);
      expect(listCases(gossip).flatMap((storyCase) => findFalseStatements(gossip, storyCase))).toEqual([]);
    });
  });

  test("get a root cause in every case", () => {
    const cases = [1, 2, 3, 4, 5].flatMap((seed) => listCases(generateLossyGossip(format, seed)));
    expect(cases.length).toBeGreaterThan(10);
    expect(cases.filter(({ steps }) => !steps.some(({ isRootCause }) => isRootCause))).toEqual([]);
  });
});

test("does not claim to know what messages in an ambiguous format carried", async () => {
  await forManySeeds((seed) => {
    const gossip = generateLossyGossip(AMBIGUOUS_FORMAT, seed);
    for (const storyCase of listCases(gossip)) {
      expect(findFalseStatements(gossip, storyCase)).toEqual([]);
      expect(`${storyCase.headline} ${storyCase.because}`).not.toMatch(
        /n\d+ sent value | had sent it | received value |never reached/,
      );
    }
  });
});
