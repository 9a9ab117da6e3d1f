/** The keys of `"parts"`: a row, a challenge's number, or ranges and lists of these, as `--list` prints them. */
import { CHALLENGE_IDS } from "@gossip-glomers/engine";

export const PART_KEYS: readonly string[] = [
  ...new Set(CHALLENGE_IDS.flatMap((id) => [getChallengeNumber(id), id])),
];

export function getChallengeNumber(id: string): string {
  return String(Number.parseInt(id, 10));
}

/** Returns the ids of the rows that a key such as `3a–3c 4` stands for. There are none if any of it is unknown. */
export function listKeyRows(key: string): readonly string[] {
  const items = key
    .replace(/\s*[-–—]\s*/g, "-")
    .trim()
    .split(/[\s,]+/);
  const rows = items.map((item) => (item.includes("-") ? listRangeRows(item) : listNamedRows(item)));
  return rows.some((ids) => ids.length === 0) ? [] : [...new Set(rows.flat())];
}

/** `3e` includes `3e+f`, and `3` includes both. */
function listNamedRows(name: string): readonly string[] {
  return CHALLENGE_IDS.filter((id) => [id, id.replace("+f", ""), getChallengeNumber(id)].includes(name));
}

function listRangeRows(range: string): readonly string[] {
  const [from = "", written = "", ...rest] = range.split("-");
  const to = /^[a-e]/.test(written) ? getChallengeNumber(from) + written : written;
  // `3d+f` is listed after `3e`, but is no part of `3e–4`.
  const ids = CHALLENGE_IDS.filter((id) => range.includes("+f") || !id.includes("+f"));
  const first = ids.findIndex((id) => id === from || getChallengeNumber(id) === from);
  const last = ids.findLastIndex((id) => id === to || getChallengeNumber(id) === to);
  return first === -1 || rest.length > 0 ? [] : ids.slice(first, last + 1).flatMap(listNamedRows);
}

/** Returns the rows for which neither key wins. A key wins over one that has all of its rows, and more. */
export function listContestedRows(key: string, otherKey: string): readonly string[] {
  const rows = listKeyRows(key);
  const otherRows = listKeyRows(otherKey);
  const shared = rows.filter((id) => otherRows.includes(id));
  const isNested =
    rows.length !== otherRows.length && shared.length === Math.min(rows.length, otherRows.length);
  return isNested ? [] : shared;
}

/** Returns the key for some official rows: a range if there are more than two, and none is left out. */
export function formatKey(ids: readonly string[]): string {
  const range = `${ids[0]}-${ids.at(-1)}`;
  const covered = listKeyRows(range).filter((id) => !id.includes("+f"));
  return ids.length > 2 && covered.join() === ids.join() ? range : ids.join(" ");
}
