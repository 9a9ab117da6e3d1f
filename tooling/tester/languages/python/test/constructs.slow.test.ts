/** The rewriting of syntax trees keeps the meaning of the language. The plain interpreter is the oracle. */

import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { Recorder } from "@gossip-glomers/host/record/recorder";
import { expect, test } from "vitest";
import { loadJudged, readFixture } from "./record-python.ts";
import { describeOnPythons, load } from "./run-python.ts";

const NAMES = listFolder(join(import.meta.dirname, "fixtures/constructs"));
const FILES = Object.fromEntries(NAMES.map((name) => [name, readFixture(`constructs/${name}`)]));

describeOnPythons("a rewritten program", (createProgram) => {
  test.each([...includeIfNightly(["preempted", false]), ["preempted and recorded", true]])(
    "does the same as without the runner, while it is %s",
    async (_, isRecorded) => {
      const program = createProgram(FILES);
      const real = spawnSync(program.interpreter, ["-B", join(program.root, "node.py")], {
        input: "",
        encoding: "utf8",
      });
      expect(real.status).toBe(0);

      const flags = "--node-count 1 --rate 10 --time-limit 1 --preempt 5";
      const { valid, events } = await loadJudged(program)(flags, 1, isRecorded ? new Recorder() : undefined);
      const lines = events.flatMap((event) => (event.kind === "log" ? [event.line] : []));
      expect([...new Set(lines)]).toEqual(real.stderr.trimEnd().split("\n"));
      expect(events.some(({ kind }) => kind === "preempt")).toBe(true);
      expect(valid).toBe(true);
    },
  );

  test("gets the real SyntaxError of a file that it imports", async () => {
    const node = `
      from serving import report, serve
      try:
          import broken
      except SyntaxError as error:
          report("line", error.lineno)
      serve()`;
    const { events } = await load(createProgram({ "node.py": node, "broken.py": "pass\nreturn 1\n" }))();
    expect(events.flatMap((event) => (event.kind === "log" ? [event.line] : []))).toEqual(["line: 2"]);
  });
});
