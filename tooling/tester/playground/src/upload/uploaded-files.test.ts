import { expect, test } from "vitest";
import { listRuns } from "./uploaded-files.ts";

test.each<[title: string, paths: string[], runs: string[]]>([
  ["a run without a history is listed", ["s/1/history.edn", "s/2/jepsen.log"], ["s/1", "s/2"]],
  ["a run without a history may be the only one", ["run/jepsen.log", "run/package.json"], ["run"]],
  ["a shrunk run is not listed beside its original", ["s/1/history.edn", "s/1/shrunk/history.edn"], ["s/1"]],
  ["a shrunk run can be opened alone", ["shrunk/history.edn"], ["shrunk"]],
  ["a jepsen.log beside a store is no run", ["s/jepsen.log", "s/echo/1/history.edn"], ["s/echo/1"]],
  ["a jepsen.log does not hide the history file beside it", ["run/jepsen.log", "run/a.edn"], ["run/a.edn"]],
])("%s", (_, paths, runs) => {
  const read = (path: string) => new TextEncoder().encode(path.endsWith(".edn") ? "{:type :invoke}" : "{}");
  expect(listRuns(new Map(paths.map((path) => [path, read(path)])))).toEqual(runs);
});
