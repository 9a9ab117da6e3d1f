import type { Part } from "@gossip-glomers/challenges";
import type { ChosenProgram, NoChoice } from "@gossip-glomers/programs/find/choose-program";
import { expect, it } from "vitest";
import { getPart } from "../results.fixture.ts";
import { renderVerdicts } from "./render-verdicts.ts";

it("lists the parts whose program an interruption has kept from starting", () => {
  const subject = { kind: "bin", file: "node", args: [] } as const;
  const program: ChosenProgram = { subject, entry: subject, build: null, origin: "named", guess: null };
  const table = new Map(["1", "2", "4"].map((id) => [getPart(id), program]));
  const results = [
    { part: getPart("1"), outcome: "failed", reason: "invalid" },
    { part: getPart("2"), outcome: "not run", reason: "interrupted" },
  ] as const;
  const text = renderVerdicts(table, results, [], { hasNotes: false }, { colours: false, columns: 80 });
  expect(text).toMatch(/^Failed +1\nNot run +2 4$/);
});

it("tells apart the reasons for which a part has no verdict", () => {
  const none = { ranked: [], contenders: [] };
  const table = new Map<Part, NoChoice>([
    [getPart("3b"), { ...none, isUnattempted: true }],
    [getPart("4"), none],
  ]);
  const results = [{ part: getPart("1"), outcome: "passed", reason: "" }] as const;
  const text = renderVerdicts(table, results, ["2"], { hasNotes: false }, { colours: false, columns: 80 });
  expect(text).toMatch(/^Passed +1\nNot started +2\nNot attempted +3b\nNo program +4$/);
});
