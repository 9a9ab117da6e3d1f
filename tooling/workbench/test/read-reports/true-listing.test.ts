import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { findFalseListings } from "../utils/true-listing.ts";

const SOURCE = ["for (;;) {", "  const item = await take();", "  send(item);", "}"].join("\n");

function createTurn(item: number): readonly object[] {
  const values = [{ name: "item", text: String(item) }];
  return [
    { line: 1, action: "pass", values: [] },
    { line: 2, values },
    { line: 3, values },
  ];
}

function checkListing(taken: number, sent: number): readonly string[] {
  const turns = [...createTurn(7), ...createTurn(8)];
  const lines = turns.map((line, index) => ({ ...line, file: "main.mjs", call: 0, order: index + 1 }));
  const code = {
    sources: [{ file: "main.mjs", text: SOURCE }],
    executions: [{ node: "n0", message: null, lines }],
  };
  const folder = createProject({ "store/latest/code.json": JSON.stringify(code) });
  const listing = [
    "  n0 runs at 0.5 s",
    `    main.mjs:2  const item = await take();  // item = ${taken}`,
    `    main.mjs:3  send(item);  // item = ${sent}`,
  ];
  return findFalseListings(listing.join("\n"), folder);
}

test("the check of listings accepts rows from one turn", () => {
  expect(checkListing(8, 8)).toEqual([]);
});

test("the check of listings rejects rows from two turns that are shown as one", () => {
  expect(checkListing(7, 8)).toEqual(["n0"]);
});
