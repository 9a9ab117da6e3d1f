/** Killing nodes loses a record that they held only in memory, even if they also use a service. */
import { expect, test } from "vitest";
import { LogRun } from "./log-run.ts";

const RECORD = { value: 5, offset: 0 };

/** After the send, n0 writes `stored` to lin-kv. Then `killed` are down together, and later n0 is down alone. */
function explainLoss(stored: number, killed: readonly string[]) {
  const run = new LogRun();
  run.builder.send("c9", "n0", { type: "init", node_ids: ["n0", "n1"] });
  run.send("n1", { value: 1, offset: 0 }).useKey("8").send("n0", RECORD);
  run.callService("n0", { type: "write", key: "state", value: stored });
  for (const nodes of [killed, ["n0"]]) {
    for (const node of nodes) run.builder.kill(node);
    for (const node of nodes) run.builder.start(node);
  }
  run
    .poll("n0", [])
    .useKey("7")
    .poll("n1", [{ value: 1, offset: 0 }]);
  return run.diagnose()[0]?.story;
}

test("says that the whole cluster was down, and draws no later kill", () => {
  const story = explainLoss(9, ["n0", "n1"]);
  expect(story?.because).toMatch(/^n0 went down in between, at [\d.]+ s, along with n1\.$/);
  expect(story?.steps.filter(({ role }) => role === "killed").map(({ node }) => node)).toEqual(["n0", "n1"]);
  expect(story?.quotes?.join()).toMatch(/Not shown: at [\d.]+ s, n0 is killed\./);
});

test("names only the reader if another node stayed up", () => {
  expect(explainLoss(9, [])?.because).toMatch(/^n0 went down in between, at [\d.]+ s\.$/);
});

test("marks none of several kills, after each of which the node may have caught up", () => {
  const story = explainLoss(9, ["n0"]);
  expect(story?.because).toMatch(/^n0 went down 2 times in between, from [\d.]+ s to [\d.]+ s\.$/);
  expect(story?.steps.find(({ isRootCause }) => isRootCause)?.role).toBe("answer");
});

test("blames no kill for a record that a service may hold", () => {
  expect(explainLoss(RECORD.value, ["n0", "n1"])?.because).toBe(
    "A client sent value 5 to n0, but n0 did not return it.",
  );
});
