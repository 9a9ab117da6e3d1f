import { PART_IDS, PARTS, type Part } from "@gossip-glomers/challenges";
import { OptionError } from "@gossip-glomers/engine";

/**
 * Returns the ids of the named parts, in `PARTS` order. Returns all ids if there are no names.
 *
 * @throws {OptionError} if a name is unknown
 */
export function selectParts(names: readonly string[]): readonly string[] {
  const packages = [...new Set(PARTS.map(({ challenge }) => challenge))];
  const unknown = names.find((name) => !PARTS.some((part) => matchesName(part, name)));
  if (unknown !== undefined) {
    throw new OptionError(
      `Failed to validate part "${unknown}": Must be one of ${PART_IDS.join(", ")}, or of the packages ${packages.join(", ")}`,
    );
  }
  const selected = PARTS.filter(
    (part) => names.length === 0 || names.some((name) => matchesName(part, name)),
  );
  return selected.map(({ id }) => id);
}

/** Returns the parts that match a name, or an empty list for an unknown name. */
export function findChallenges(name: string): readonly Part[] {
  return PARTS.filter((part) => matchesName(part, name));
}

/** A name is an id, a number or a package. Both `5` and `kafka` match 5a, 5b, 5c and 5c+f. */
function matchesName({ id, challenge }: Part, name: string): boolean {
  const matchesNumber = /^\d+$/.test(name) && Number.parseInt(id, 10) === Number(name);
  return id === name || challenge === name || matchesNumber;
}
