/** Why somebody who was told a value of a key in time did not show it. */

import { formatValue, type MissedWrite } from "@gossip-glomers/checkers";
import { Journal } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import type { Holder } from "./holder.ts";
import type { Scene } from "./scene.ts";
import type { Version } from "./versions.ts";

/** @param first the version that first had the value */
export function whyNotKept(
  scene: Scene,
  { fromStep, to, toStep: { value } }: MissedWrite,
  { node, asked, asker, versions, call }: Holder,
  first: Version,
): Cause | undefined {
  const { value: got } = fromStep;
  const journal = Journal.of(scene.run);
  const named = { node, key: formatValue(fromStep.key), value: formatValue(value) };
  if (call === undefined) {
    const last = versions.findLast(({ at }) => at <= asked);
    const isOvertaken =
      !scene.isList &&
      last?.by === first.by &&
      last.elements.at(-1) === got &&
      last.at > first.at &&
      journal.sendPosition(last.message) < journal.sendPosition(first.message);
    if (isOvertaken) {
      const messages = [first.message.id, last.message.id];
      return cause(
        { kind: "arrived-last", ...named, by: last.by, got: formatValue(got), messages },
        scene.writeOf(fromStep, got)?.to === to
          ? phrase("advice-both-in-one-message")
          : phrase("advice-keep-newest-value"),
      );
    }
    const told = { at: journal.timeAt(first.at), other: asker, messages: [first.message.id] };
    return {
      claims: [{ kind: "answered-without", ...named, ...told }],
      advice:
        !scene.isList && first.elements.some((one) => one === got)
          ? phrase("advice-last-write-wins")
          : phrase("advice-write-dropped-or-stale-copy"),
      isInternal: true,
    };
  }
  const has = (version: Version | undefined): boolean => version?.elements.includes(value) === true;
  const before = versions.filter((version) => version.at <= asked);
  // A register may have been given a newer value, but a list loses nothing.
  const over = before.findLast((one, place) => !has(one) && has(before[place - 1]));
  if (!scene.isList || over === undefined || has(before.at(-1))) return undefined;
  return cause(
    { kind: "stored-without", ...named, by: over.by, messages: [first.message.id, over.message.id] },
    over.call?.type === "cas"
      ? phrase("advice-recompute-from-last-read")
      : phrase("advice-cas-from-read-value"),
  );
}
