import { CHALLENGES, withoutTargets } from "@gossip-glomers/engine";
import { expect, it } from "vitest";
import { listOfficialArguments } from "./official-run.ts";

const OFFICIAL_ROWS = CHALLENGES.filter(({ limit }) => limit !== null).map(withoutTargets);

function listRowsWithout(flag: string, isRealTime: boolean, isOfficialOnly = false): readonly string[] {
  const lacksFlag = (row: (typeof OFFICIAL_ROWS)[number]) =>
    !listOfficialArguments(row, { isRealTime, isOfficialOnly }).includes(flag);
  return OFFICIAL_ROWS.filter(lacksFlag).map(({ id }) => id);
}

it("every official run has the final phase, unless it is to be Maelstrom's own", () => {
  expect(listRowsWithout("--final-phase", false)).toEqual([]);
  expect(listRowsWithout("--final-phase", true, true)).toHaveLength(OFFICIAL_ROWS.length);
});

it("the recovery ends early only in real time, and only in rows without limits", () => {
  expect(listRowsWithout("--probe-recovery", true)).toEqual(["3d", "3e", "5c"]);
  expect(listRowsWithout("--probe-recovery", false)).toHaveLength(OFFICIAL_ROWS.length);
  expect(listRowsWithout("--probe-recovery", true, true)).toHaveLength(OFFICIAL_ROWS.length);
});
