import { expect, test } from "vitest";
import { compareKinds } from "./agreement.ts";

interface Comparison {
  readonly title: string;
  readonly ours: readonly string[];
  readonly stored: readonly string[];
  readonly expected?: readonly string[];
  readonly disagreements?: readonly string[];
}

test.each<Comparison>([
  { title: "the order of the kinds does not matter", ours: ["G0", "internal"], stored: ["internal", "G0"] },
  {
    title: "only Elle may run out of time",
    ours: ["G0"],
    stored: ["G0", "cycle-search-timeout"],
    expected: ["cycle-search-timeout"],
  },
  {
    title: "we may find more cycles if Elle ran out of time",
    ours: ["G0", "G2-item"],
    stored: ["G0", "cycle-search-timeout"],
    expected: ["G2-item", "cycle-search-timeout"],
  },
  {
    title: "we may report a cycle that implies one of Elle's",
    ours: ["G-single-item", "G-nonadjacent-item"],
    stored: ["G-nonadjacent-item"],
    expected: ["G-single-item"],
  },
  {
    title: "we may show a cycle of which Elle only proved the existence",
    ours: ["G0-realtime"],
    stored: ["strong-PL-1-cycle-exists", "cycle-search-timeout"],
    expected: ["G0-realtime", "cycle-search-timeout", "strong-PL-1-cycle-exists"],
  },
  {
    title: "Elle may use the older name of a kind",
    ours: ["G-single-item-realtime"],
    stored: ["G-single-realtime"],
    expected: ["G-single-realtime"],
  },
  {
    title: "a cycle of ours that implies none of Elle's is a disagreement",
    ours: ["G-nonadjacent-item", "G1c"],
    stored: ["G-nonadjacent-item"],
    disagreements: ["G1c"],
  },
  {
    title: "Elle may report a cycle that ours implies",
    ours: ["G0"],
    stored: ["G0", "G1c"],
    expected: ["G1c"],
  },
  {
    title: "a cycle of Elle's that none of ours implies is a disagreement",
    ours: ["G2-item"],
    stored: ["G2-item", "G1c"],
    disagreements: ["G1c"],
  },
  {
    title: "a timeout does not explain a difference in anomalies that need no search",
    ours: ["internal"],
    stored: ["cycle-search-timeout", "G1a"],
    expected: ["cycle-search-timeout"],
    disagreements: ["G1a", "internal"],
  },
])("$title", ({ ours, stored, expected = [], disagreements = [] }) => {
  const differences = compareKinds(ours, stored).toSorted((a, b) => (a.kind < b.kind ? -1 : 1));
  expect({
    expected: differences.filter(({ expectedBecause }) => expectedBecause !== null).map(({ kind }) => kind),
    disagreements: differences
      .filter(({ expectedBecause }) => expectedBecause === null)
      .map(({ kind }) => kind),
  }).toStrictEqual({ expected, disagreements });
});
