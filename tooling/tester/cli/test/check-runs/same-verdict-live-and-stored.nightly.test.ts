/** The properties in `utils/same-verdict-live-and-stored.ts`, on more runs, and also for Go and for processes. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { phrase } from "@gossip-glomers/diagnostics";
import { GO_FIXTURES } from "@gossip-glomers/go/testing/fixtures";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { describe, expect, test } from "vitest";
import { glomers, spawnGlomers, useTempDirectories } from "../utils/glomers.ts";
import { JAVASCRIPT_PROGRAMS, SERVER_MODULES, testOneJudge } from "../utils/same-verdict-live-and-stored.ts";
import { ANY_TIME, regex } from "../utils/wording.ts";

const createDirectory = useTempDirectories();
const GO_RACES = join(GO_FIXTURES, "go-races");

describe("with modules", () => {
  testOneJudge({ flag: "--module", programs: SERVER_MODULES, numRuns: 40 });
});

describe("with JavaScript programs in virtual time", () => {
  testOneJudge({ flag: "--module", programs: JAVASCRIPT_PROGRAMS, numRuns: 8 });
});

describe.runIf(hasGo)("with Go programs in virtual time", { timeout: GO_BUILD_TIMEOUT_MS }, () => {
  const programs = [
    { workload: "unique-ids", file: GO_RACES, args: ["mutex"] },
    { workload: "unique-ids", file: GO_RACES, args: ["missing-lock"] },
  ];
  testOneJudge({ flag: "--module", programs, numRuns: 8 });
});

describe("with processes", () => {
  testOneJudge({ flag: "--bin", programs: JAVASCRIPT_PROGRAMS, numRuns: 3 });
});

/**
 * Returns the results of the live run and of `check`. The node holds one request for `delayMs`, suspends the
 * tester for `suspensionMs`, and then replies.
 */
async function runWithSuspension(delayMs: number, suspensionMs: number) {
  const { path } = createDirectory();
  writeFileSync(
    join(path, "node.mjs"),
    `import { createInterface } from "node:readline";
    import { setTimeout as sleep } from "node:timers/promises";
    let count = 0;
    for await (const line of createInterface({ input: process.stdin })) {
      const { src, dest, body } = JSON.parse(line);
      if (++count === 12) {
        const tester = Number(process.env.TESTER_PID);
        await sleep(${delayMs});
        process.kill(tester, "SIGSTOP");
        await sleep(${suspensionMs});
        process.kill(tester, "SIGCONT");
        await sleep(200);
      }
      const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, echo: body.echo };
      console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
    }`,
  );
  const args = ["test", "-w", "echo", "--bin", `${process.execPath} node.mjs`, "--node-count", "1"];
  args.push("--rate", "5", "--time-limit", "13", "--seed", "1");
  const exportPid = "data:text/javascript,process.env.TESTER_PID=process.pid";
  const live = await spawnGlomers(path, args, exportPid).finished;
  const stored = await glomers(path, "check", "store/latest");
  return [live, stored];
}

test("check excuses a reply that the suspended tester read too late, as the live run does", async () => {
  // The client's timeout of 5 s expires during the suspension, which is too short to void the run.
  for (const { out, code } of await runWithSuspension(2000, 4000)) {
    expect(out).toMatch(
      regex`${phrase("overload-machine")}|${phrase("machine-too-busy", { lateness: ANY_TIME })}`,
    );
    expect(code).toBe(0);
  }
});

test("check gives no verdict after a long suspension, and neither does the live run", async () => {
  for (const { out, code } of await runWithSuspension(0, 6000)) {
    expect(out).toMatch(/was suspended for/);
    expect(code).toBe(2);
  }
});
