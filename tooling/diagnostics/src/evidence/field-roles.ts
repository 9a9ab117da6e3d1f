/**
 * Which places of messages tell facts, and which have counters that happen to be as small.
 *
 * Values are integers from 0, as counters are. So that a 5 stands somewhere proves nothing: a node that has sent four
 * messages numbers the fifth `{"n":5}`, and by then a client has surely sent a value 5. What tells the two apart is how
 * facts travel. Nobody can send a fact before a client has given it to him or a message has brought it; a counter
 * asks nobody. So a place has no facts if somebody sent a number there that he could not know as one.
 *
 * What he could know depends on which places have facts. Begin with all; each that is refuted takes with it what it
 * had seemed to bring, which may refute others (`heard`, which answers `n`, goes with it). What is left is the largest
 * set of places of which every one could have facts, and the true ones are among it.
 *
 * A counter may stay by luck, the more easily the fewer its numbers are. So a place has to have shown as often as it
 * takes that its sender knows what not every node knows. If k of n nodes could know a fact that is sent there, a
 * counter would have met one that its sender knows with a chance of k/n; these chances are multiplied.
 *
 * Not every fact in a message is told by it: an acknowledgement repeats one, and `max` beside a list is the greatest in
 * there. Nodes would know as much without such places.
 */
import type { FieldPath } from "./field-paths.ts";
import type { Occurrence, Occurrences } from "./occurrences.ts";

/** Whether what is at a place is told there, or only named; or whether it may be a fact, or is none. */
export type FieldRole = "told" | "named" | "perhaps" | "none";

export interface FieldRoles {
  roleOf(place: FieldPath): FieldRole;
  /** Whether the places of facts account for all that nodes came to know, so that there is no other way. */
  readonly isComplete: boolean;
  /** Whether some messages surely told what their receivers could not know otherwise. */
  readonly hasCarriers: boolean;
  /**
   * Whether nodes came to know facts that were at no place that could have them: `"values":"1;5;7;"`, for instance, or
   * `[0,17,1,23]`, where every other number is one.
   */
  readonly hasHiddenCarriers: boolean;
}

/** So many bits against mere luck, which are one in a thousand. */
const SURE = 10;

export function inferFieldRoles(sightings: Occurrences): FieldRoles {
  const never = refutedIn(sightings);
  const bits = weights(sightings, never);
  const sure = [...bits].filter(([, weight]) => weight >= SURE).map(([place]) => place);
  const isSure = new Set(sure);
  /** How often nodes showed, by an answer or by sending it at one of these places, a fact that they could not have been told. */
  const gapsWithout = (
    doesBring: (sighting: Occurrence) => boolean,
    places: readonly FieldPath[],
  ): number => {
    let gaps = 0;
    walk(sightings, doesBring, ({ path: place }, isKnown) => {
      if (!isKnown && (place === undefined || places.includes(place))) gaps++;
    });
    return gaps;
  };
  // A counter that passed for facts by luck is the only one to show those that it seems to tell.
  const gapsWith = (places: readonly FieldPath[]): number =>
    gapsWithout(
      ({ kind, path: place }) => kind === "given" || (place !== undefined && places.includes(place)),
      places,
    );
  const isComplete = sure.length > 0 && gapsWith(sure) === 0;
  const telling = tellingAmong(sightings, sure, gapsWith);
  // What may be luck is luck in a message that is understood, as a height of the sender's tree is, which is 1 to 4.
  const understood = new Set(isComplete ? sure.map(({ type }) => type) : []);
  return {
    roleOf: (place) => {
      if (isSure.has(place)) return telling.has(place) ? "told" : "named";
      return never.has(place) || understood.has(place.type) ? "none" : "perhaps";
    },
    isComplete,
    hasCarriers: telling.size > 0,
    hasHiddenCarriers: gapsWithout(({ path: place }) => place === undefined || !never.has(place), sure) > 0,
  };
}

/**
 * The places without which nodes would know less. Types of messages are weighed as a whole first: where one announces what another
 * then tells, nobody can say which of them tells it. Within a type, what says less can be spared before what says more: of
 * `{"values":[4,5],"last":5}` the second.
 */
function tellingAmong(
  { all }: Occurrences,
  sure: readonly FieldPath[],
  gapsWith: (places: readonly FieldPath[]) => number,
): ReadonlySet<FieldPath> {
  const least = gapsWith(sure);
  const said = new Map<FieldPath | undefined, number>();
  for (const { path: place } of all) said.set(place, (said.get(place) ?? 0) + 1);
  const types = new Set(sure.map(({ type }) => type));
  return new Set(
    [...types].flatMap((type) => {
      const others = sure.filter((place) => place.type !== type);
      if (gapsWith(others) === least) return [];
      const ofType = sure.filter((place) => place.type === type);
      return ofType
        .toSorted((one, other) => (said.get(one) ?? 0) - (said.get(other) ?? 0))
        .reduce((left, place) => {
          const without = left.filter((other) => other !== place);
          return gapsWith([...others, ...without]) === least ? without : left;
        }, ofType);
    }),
  );
}

/** Where somebody sent a number that he could not know as a fact. */
function refutedIn(sightings: Occurrences): ReadonlySet<FieldPath> {
  const never = new Set(sightings.refuted);
  for (let left = -1; left !== never.size; ) {
    left = never.size;
    walk(
      sightings,
      ({ path: place }) => place === undefined || !never.has(place),
      ({ path: place }, isKnown) => {
        if (place !== undefined && !isKnown) never.add(place);
      },
    );
  }
  return never;
}

/** How many bits there are against mere luck, of each place that was not refuted. */
function weights(sightings: Occurrences, never: ReadonlySet<FieldPath>): ReadonlyMap<FieldPath, number> {
  const bits = new Map<FieldPath, number>();
  walk(
    sightings,
    ({ path: place }) => place === undefined || !never.has(place),
    ({ path: place }, _, holders) => {
      if (place !== undefined && !never.has(place))
        bits.set(place, (bits.get(place) ?? 0) + Math.log2(sightings.nodeCount / holders));
    },
  );
  return bits;
}

/**
 * Walks through what nodes came to know and showed.
 *
 * @param doesBring whether a sighting lets its node know the fact.
 * @param see is told of each answer and each message that has a fact: whether its node could know it, and how many nodes could.
 */
function walk(
  { nodeCount: nodes, writtenValues: facts, all }: Occurrences,
  doesBring: (sighting: Occurrence) => boolean,
  see: (sighting: Occurrence, isKnown: boolean, holders: number) => void,
): void {
  const count = facts.all.length;
  const known = new Uint8Array(nodes * count);
  const holders = new Uint32Array(count);
  for (const sighting of all) {
    const { kind, node, value: fact } = sighting;
    const isKnown = known[node * count + fact] === 1;
    const knowing = holders[fact] ?? 0;
    if (kind === "shown" || kind === "sent") see(sighting, isKnown, knowing);
    else if (!isKnown && doesBring(sighting)) {
      known[node * count + fact] = 1;
      holders[fact] = knowing + 1;
    }
  }
}
