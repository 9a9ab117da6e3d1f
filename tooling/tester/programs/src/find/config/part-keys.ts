/**
 * Parses the keys of the `"parts"` setting. A key is a part id, a challenge number, or a range or list of
 * these. `--list` prints the same format.
 */
import { PART_IDS } from "@gossip-glomers/challenges";

export const PART_KEYS: readonly string[] = [
  ...new Set(PART_IDS.flatMap((id) => [getChallengeNumber(id), id])),
];

export function getChallengeNumber(id: string): string {
  return String(Number.parseInt(id, 10));
}

/** Expands a key such as `3a–3c 4` to part ids. Returns none if any item is unknown. */
export function listKeyParts(key: string): readonly string[] {
  const items = key
    .replace(/\s*[-–—]\s*/g, "-")
    .trim()
    .split(/[\s,]+/);
  const parts = items.map((item) => (item.includes("-") ? listRangeParts(item) : listNamedParts(item)));
  return parts.some((ids) => ids.length === 0) ? [] : [...new Set(parts.flat())];
}

/** `3e` includes `3e+f`, and `3` includes both. */
function listNamedParts(name: string): readonly string[] {
  return PART_IDS.filter((id) => [id, id.replace("+f", ""), getChallengeNumber(id)].includes(name));
}

function listRangeParts(range: string): readonly string[] {
  const [from = "", written = "", ...rest] = range.split("-");
  const to = /^[a-e]/.test(written) ? getChallengeNumber(from) + written : written;
  // Skip `+f` parts unless the range names one: `3d+f` sorts after `3e`, but does not belong to `3e–4`.
  const ids = PART_IDS.filter((id) => range.includes("+f") || !id.includes("+f"));
  const first = ids.findIndex((id) => id === from || getChallengeNumber(id) === from);
  const last = ids.findLastIndex((id) => id === to || getChallengeNumber(id) === to);
  return first === -1 || rest.length > 0 ? [] : ids.slice(first, last + 1).flatMap(listNamedParts);
}

/**
 * Returns the parts for which two keys conflict. If one key is a strict subset of the other, the narrower key
 * wins, and there is no conflict.
 */
export function listContestedParts(key: string, otherKey: string): readonly string[] {
  const parts = listKeyParts(key);
  const otherParts = listKeyParts(otherKey);
  const shared = parts.filter((id) => otherParts.includes(id));
  const isNested =
    parts.length !== otherParts.length && shared.length === Math.min(parts.length, otherParts.length);
  return isNested ? [] : shared;
}

/** Formats official parts as a key: a range for three or more consecutive parts, and otherwise a list. */
export function formatKey(ids: readonly string[]): string {
  const range = `${ids[0]}-${ids.at(-1)}`;
  const covered = listKeyParts(range).filter((id) => !id.includes("+f"));
  return ids.length > 2 && covered.join() === ids.join() ? range : ids.join(" ");
}
