import type { TestSubject } from "@gossip-glomers/programs/resolved-subject";
import { expect, test } from "vitest";
import { chooseBudget, chooseHardeningBudget } from "./budget.ts";

const subject: TestSubject = { kind: "function", server: () => {} };

test("in virtual time, the default budget counts events, and failures share it", () => {
  const { events = 0 } = chooseBudget(subject, null);
  expect(events).toBeGreaterThan(0);
  expect(chooseBudget(subject, null, 2).events).toBe(events / 2);
});

test("an explicit budget is only a time limit", () => {
  expect(chooseBudget(subject, 8, 2)).toEqual({ ms: 4000 });
});

test("hardening gets only the time that the search has left", () => {
  expect(chooseHardeningBudget(chooseBudget(subject, 8), 0)).toEqual({ ms: 0 });
});
