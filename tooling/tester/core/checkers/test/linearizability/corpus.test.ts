/**
 * Checks logs with known verdicts. The sample contains our own logs, and the full corpus adds Porcupine's
 * test logs.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { type Operation, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkLinearizableByKey } from "../../src/maelstrom/lin-kv.ts";
import { CORPUS, SAMPLE } from "../corpus-runs.ts";
import { historyOf } from "../script-lines.ts";

const folders = [SAMPLE, CORPUS].filter((root) => root !== "").map((root) => join(root, "register-logs"));

describe.each(folders)("the register logs in %s", (folder) => {
  const index = readFileSync(join(folder, "INDEX.md"), "utf8");
  const logs = listFolder(folder).filter((file) => file.endsWith(".log"));

  test.each(logs)("%s has its known verdict under both kinds", (file) => {
    const isLinearizable = index.includes(`| ${file} | yes |`);
    const run = runOfHistory(parseLog(readFileSync(join(folder, file), "utf8")));
    for (const maelstromCompat of [false, true]) {
      expect(checkLinearizableByKey(run, { maelstromCompat }).valid).toBe(isLinearizable);
    }
  });
});

/**
 * Parses lines like `INFO  jepsen.util - 3 :ok :cas [1 2]`. The value `:timed-out` means an unknown outcome.
 */
function parseLog(text: string): readonly Operation[] {
  const matches = text.matchAll(/ - (\d+)\s+:(invoke|ok|fail|info)\s+:(\w+)\s+(.+)$/gm);
  const lines = [...matches].map(([, process, type, f, value]) =>
    value?.trim() === ":timed-out" ? `${process} info ${f} nil` : `${process} ${type} ${f} ${value}`,
  );
  return historyOf(lines.join("\n"));
}
