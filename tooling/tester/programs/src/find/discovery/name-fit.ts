/**
 * Infers which challenge a name refers to (its "claim"), as in `cmd/3e-broadcast`, `kafka/b` or
 * `fault_tolerant.rb`.
 */

/** From the best fit to the worst. */
export type Fit = "this part" | "this challenge" | "unknown" | "another part" | "another challenge";

/** The workload or part that we need a program for. */
export interface Goal {
  readonly workload: string;
  /** A part's ID, such as 3d. Null for `glomers test` and `glomers sweep`. */
  readonly part: string | null;
}

export interface Claim {
  readonly workload: string;
  /** The letters of the parts, such as `bc`. Empty if the name claims the whole challenge. */
  readonly letters: string;
}

interface Topic {
  readonly workload: string;
  readonly words: RegExp;
  /** The letters of the challenge's parts. */
  readonly letters?: string;
  /** Patterns for words from the parts' titles. The first match wins, so later parts are listed first. */
  readonly titles?: readonly (readonly [letters: string, words: RegExp])[];
}

/** Ordered by challenge number. */
const CHALLENGE_TOPICS: readonly Topic[] = [
  { workload: "echo", words: /echo/ },
  { workload: "unique-ids", words: /uniq|generate|\b(uu?|gu)?ids?\b/ },
  {
    workload: "broadcast",
    words: /broadcast/,
    letters: "abcde",
    titles: [
      ["e", /effic.* (2|ii|two)$/],
      ["d", /effic.* (1|i|one)$/],
      ["de", /effic/],
      ["c", /fault|toleran/],
      ["b", /multi/],
      ["a", /single/],
    ],
  },
  { workload: "g-counter", words: /counter|grow ?only/ },
  {
    workload: "kafka",
    words: /kafka|\blogs?\b/,
    letters: "abc",
    titles: [
      ["c", /effic/],
      ["b", /multi/],
      ["a", /single/],
    ],
  },
  {
    workload: "txn-rw-register",
    words: /txn|\btx\b|transaction|totally/,
    letters: "abc",
    titles: [
      ["b", /uncommit/],
      ["c", /commit/],
      ["bc", /multi/],
      ["a", /single/],
    ],
  },
];

/**
 * Check the non-challenge workloads first, because a name such as `pn-counter` also matches a challenge's
 * pattern.
 */
const TOPICS: readonly Topic[] = [
  { workload: "pn-counter", words: /\bpn ?counter/ },
  { workload: "g-set", words: /\bg ?set\b/ },
  { workload: "txn-list-append", words: /list ?append|datomic/ },
  { workload: "lin-kv", words: /\blin ?kv\b/ },
  ...CHALLENGE_TOPICS,
];

/** Matches a range of parts, such as `3c-e` or `3c-3e`. Both mean 3c, 3d and 3e. */
const PART_RANGE = /(?<!\d[a-e]-)([356])([a-e])(?:-|–|[-_]to[-_])\1?([a-e])(?![a-z]|-\d?[a-e]\b)/gi;

/** Matches a part ID in a name such as `3c`, `3bc` or `ch3c`. */
const PART_ID = /\b0?([1-6]) ?([a-e]+)\b/;

/**
 * Infers the challenge and parts from a path. Deeper segments take precedence: `3-broadcast/3c/main.go`
 * claims 3c.
 *
 * @param assumedWorkload - the workload that the code handles, for interpreting a name such as
 * `multi-node.py`
 */
export function readClaim(path: string, assumedWorkload?: string): Claim | null {
  const names = path
    .replace(/\.\w+$/, "")
    .split("/")
    .reverse()
    .map(expandRanges)
    .map(toWords);
  const named = findFirst(names, readTopic) ?? findFirst(names, readNumberedTopic);
  const topic = named ?? TOPICS.find(({ workload }) => workload === assumedWorkload);
  if (topic === undefined) return null;
  const letters = findFirst(names, (name) => readLetters(name, topic, named !== undefined)) ?? "";
  return named === undefined && letters === "" ? null : { workload: topic.workload, letters };
}

function expandRanges(name: string): string {
  return name.replace(PART_RANGE, (range, number: string, first: string, last: string) => {
    const letters = [..."abcde"].filter(
      (letter) => letter >= first.toLowerCase() && letter <= last.toLowerCase(),
    );
    return letters.length === 0 ? range : number + letters.join("");
  });
}

function toWords(name: string): string {
  const spaced = name.replace(/([a-z])(?=[A-Z\d])/g, "$1 ");
  return spaced
    .toLowerCase()
    .replace(/[^a-z\d]+/g, " ")
    .trim();
}

function findFirst<Found>(
  names: readonly string[],
  read: (name: string) => Found | undefined,
): Found | undefined {
  return names.map(read).find((found) => found !== undefined);
}

function readTopic(name: string): Topic | undefined {
  const numbered = CHALLENGE_TOPICS[Number(PART_ID.exec(name)?.[1]) - 1];
  if (numbered?.words.test(name)) return numbered;
  return (
    TOPICS.find(({ words }) => words.test(name)) ?? (numbered?.letters === undefined ? undefined : numbered)
  );
}

/**
 * Reads a bare challenge number, as a last resort. Ignores version suffixes: `main2.py` does not claim
 * challenge 2.
 */
function readNumberedTopic(name: string): Topic | undefined {
  const number = /^(?:.*\b(?:challenge|chall?|ch|c|problem|task|exercise|solution) )?0?([1-6])\b/.exec(
    name,
  )?.[1];
  return CHALLENGE_TOPICS[Number(number) - 1];
}

/**
 * Reads the part letters. A lone letter counts only if the path names the challenge: `kafka/b` claims 5b, but
 * `b.py` claims nothing.
 */
function readLetters(
  name: string,
  { letters, titles = [] }: Topic,
  isTopicNamed: boolean,
): string | undefined {
  if (letters === undefined) return undefined;
  const ids = [...name.matchAll(new RegExp(`${PART_ID.source}(?: [a-e]\\b)*`, "g"))];
  const numbered = ids.filter(([, number]) => number === ids[0]?.[1]).map(([id]) => id);
  const lone = isTopicNamed ? name.match(/(?<=\b|\bpart)[a-e]\b/g) : null;
  const written = (numbered.length > 0 ? numbered : lone)?.join("");
  if (written === undefined) return titles.find(([, words]) => words.test(name))?.[0];
  return [..."abcde"].filter((letter) => written.includes(letter)).join("");
}

export function rateClaim(claim: Claim | null, { workload, part }: Goal): Fit {
  if (claim === null) return "unknown";
  if (claim.workload !== workload) return "another challenge";
  const letter = getPartLetter(part);
  if (claim.letters === "" || letter === null) return "this challenge";
  return claim.letters.includes(letter) ? "this part" : "another part";
}

/** Returns `d` for the parts 3d and 3d+f, and null for a challenge that has only one part. */
export function getPartLetter(part: string | null): string | null {
  return /^\d([a-e])/.exec(part ?? "")?.[1] ?? null;
}

/** Whether a path contains the workload's name. Works for custom workloads too. */
export function namesWorkload(path: string, workload: string): boolean {
  return ` ${toWords(path)} `.includes(` ${toWords(workload.replace(/^.*\/|\.\w+$/g, ""))} `);
}
