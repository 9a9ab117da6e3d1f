/** `glomers sweep`, end to end. */

import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { describe, expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import {
  type CliResult,
  fixture,
  glomers,
  readStoredText,
  useTempDirectories,
  variant,
} from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

/** Statements for a message handler, which make the node send itself a heartbeat every 50 ms. */
const HEARTBEATS = `if (body.type === "heartbeat") return;
  const heartbeat = JSON.stringify({ src: dest, dest, body: { type: "heartbeat" } });
  if (body.type === "init") setInterval(() => console.log(heartbeat), 50);`;

/** A second job starts another worker, which takes longer than a short sweep. */
const ONE_JOB = ["--jobs", "1"];

/** Sweeps a module in `fixtures` with broadcast, without shrinking. `args` override these options. */
function sweep(path: string, module: string, ...args: readonly string[]): Promise<CliResult> {
  const defaults = ["-w", "broadcast", "--time-limit", "4", "--budget", "0", ...ONE_JOB];
  return glomers(path, "sweep", ...defaults, "--module", fixture(module), ...args);
}

describe("a sweep", () => {
  it("catches a server that never retransmits, and prints commands that replay the runs exactly", async () => {
    const { path } = createDirectory();
    const search = ["--seeds", "200", "--max-failures", "2", "--jobs", "2"];
    const { code, out, err } = await sweep(path, "send-once.mjs", ...search);
    expect([code, err]).toEqual([exitCode.invalid, ""]);
    const failures = [
      ...out.matchAll(/── seed (\d+)\nINVALID .*\n(?: {9}.*\n)*Store {7}(.*)\nAgain {7}glomers (.*)\n/g),
    ];
    expect(failures).toHaveLength(2);
    expect(out).toMatch(/2 invalid, 0 unknown/);
    expect(out).toMatch(/--max-failures 20\b/);
    for (const [, seed = "", store = "", command = ""] of failures) {
      expect(command).toMatch(new RegExp(`^test .* --seed ${seed}$`));
      const replay = createDirectory();
      const again = await glomers(replay.path, ...command.split(" "));
      expect([again.code, again.err]).toEqual([exitCode.invalid, ""]);
      for (const file of ["trace.jsonl", "history.edn", "results.edn"])
        expect(replay.readCurrentRun(file)).toBe(readStoredText(join(path, store, file)));
    }
  });

  it("shortens the recovery and says so, unless the nodes are quiet or --recovery is given", async () => {
    const { path } = createDirectory();
    async function measure(program: string, ...extra: readonly string[]) {
      const args = "-w echo --node-counts 1 --faults none --time-limit 1 --seeds 24".split(" ");
      const { out } = await glomers(path, "sweep", ...ONE_JOB, "--module", program, ...args, ...extra);
      const minutes = Number(/([\d.]+) min simulated/.exec(out)?.[1]);
      return { minutes, shortRuns: Number(/^(\d+) .*--recovery 10\b/m.exec(out)?.[1] ?? 0) };
    }
    const source = `import { createInterface } from "node:readline";
      createInterface({ input: process.stdin }).on("line", (line) => {
        const { src, dest, body } = JSON.parse(line);
        ${HEARTBEATS}
        const reply = { type: body.type + "_ok", echo: body.echo, in_reply_to: body.msg_id };
        console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
      });`;
    writeFileSync(join(path, "busy.mjs"), source);
    const full = await measure("busy.mjs", "--recovery", "10");
    const busy = await measure("busy.mjs");
    const quiet = await measure(variant("echo"));
    expect(busy.minutes).toBeLessThan(0.7 * full.minutes);
    expect(quiet.minutes).toBeGreaterThan(0.95 * full.minutes);
    // The first twelve seeds run in full, and so does a small share of the others.
    expect(busy.shortRuns).toBeGreaterThan(8);
    expect(busy.shortRuns).toBeLessThanOrEqual(12);
    expect([full.shortRuns, quiet.shortRuns]).toEqual([0, 0]);
  });

  it("passes a node that needs its whole recovery time", async () => {
    const { path } = createDirectory();
    // After a short recovery, the final phase would give up at 11.5 s.
    const source = `import { createInterface } from "node:readline";
      createInterface({ input: process.stdin }).on("line", (line) => {
        const { src, dest, body } = JSON.parse(line);
        ${HEARTBEATS}
        const isDown = performance.now() > 900 && performance.now() < 15_000;
        const reply = isDown ? { type: "error", code: 11 } : { type: body.type + "_ok", id: src + " " + body.msg_id };
        console.log(JSON.stringify({ src: dest, dest: src, body: { ...reply, in_reply_to: body.msg_id } }));
      });`;
    writeFileSync(join(path, "slow.mjs"), source);
    const args =
      "-w unique-ids --module slow.mjs --rate 50 --node-counts 1 --faults none --time-limit 1 --seeds 16";
    const { code, out } = await glomers(path, "sweep", ...ONE_JOB, ...args.split(" "));
    expect(code, out).toBe(exitCode.valid);
  });

  it("catches a store that only clients with their own keys break, and names them in its command", async () => {
    const { path } = createDirectory();
    // Maelstrom's clients write only 0 to 4, so they never reach the values that this store drops.
    const source = `import { createInterface } from "node:readline";
      const values = new Map();
      function serve({ type, key, value, from, to }) {
        if (type === "init") return {};
        if (type !== "write" && !values.has(key)) return { type: "error", code: 20 };
        if (type === "read") return { value: values.get(key) };
        if (type === "cas" && values.get(key) !== from) return { type: "error", code: 22 };
        if ((value ?? to) < 40) values.set(key, value ?? to);
        return {};
      }
      createInterface({ input: process.stdin }).on("line", (line) => {
        const { src, dest, body } = JSON.parse(line);
        const reply = { type: body.type + "_ok", ...serve(body), in_reply_to: body.msg_id };
        console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
      });`;
    writeFileSync(join(path, "store.mjs"), source);
    const args =
      "-w lin-kv --module store.mjs --node-counts 1 --faults none --time-limit 3 --max-failures 1 --budget 0";
    const { code, out, err } = await glomers(path, "sweep", ...ONE_JOB, ...args.split(" "));
    expect([code, err]).toEqual([exitCode.invalid, ""]);
    const command = /^Again +glomers (.*)$/m.exec(out)?.[1]?.split(" ") ?? [];
    expect(command).toContain("--own-keys");
    expect((await glomers(path, ...command)).code).toBe(exitCode.invalid);
  });

  it("fails a server whose operations never succeed in any run, even under faults", {
    tags: "nightly",
  }, async () => {
    const args = ["-w", "g-set", "--module", fixture("gossip.mjs"), "--time-limit", "2", "--seeds", "2"];
    const { code, out } = await glomers(
      createDirectory().path,
      "sweep",
      ...args,
      ...ONE_JOB,
      "--faults",
      "partition",
      "--budget",
      "0",
    );
    expect(code).toBe(exitCode.invalid);
    // A broadcast node rejects every add of g-set, and its replies to reads have the wrong field.
    expect(out).toMatch(/^INVALID .* read .*"value"/m);
    expect(out).toContain("0 valid, 2 invalid");
  });

  it("passes a server that retransmits, prints the spread of its figures, and stores nothing", async () => {
    const { path } = createDirectory();
    const { code, out, err } = await sweep(path, "gossip.mjs", "--seeds", "12", "--node-counts", "1,3,5");
    expect([code, err]).toEqual([exitCode.valid, ""]);
    expect(out).toMatch(/\b12 valid/);
    expect(out).toMatch(/^msgs\/op +0 +[\d.]+ +[\d.]+$/m);
    expect(existsSync(join(path, "store"))).toBe(false);
  });

  it("says once that an option has no effect on the workload", async () => {
    const { code, err } = await sweep(
      createDirectory().path,
      "gossip.mjs",
      "--seeds",
      "2",
      "--key-count",
      "3",
    );
    expect(err).toMatch(/^note: --key-count [^\n]*\n?$/);
    expect(code).toBe(exitCode.valid);
  });

  it("prints each kind of warning from valid runs once", async () => {
    const { path } = createDirectory();
    const { code, out } = await sweep(path, "drops-replies.mjs", "-w", "echo", "--seeds", "10");
    expect(code).toBe(exitCode.valid);
    const warnings = [...out.matchAll(/^WARNING {2}\D*(\d+) .*\bn\d .*\becho\b.*\nAgain /gm)];
    expect(warnings).toHaveLength(1);
    expect(Number(warnings[0]?.[1])).toBeGreaterThan(1);
  });

  it("prints the same output twice, apart from timings", { tags: "nightly" }, async () => {
    const { path } = createDirectory();
    const again = async () => {
      const { out } = await sweep(path, "send-once.mjs", "--seeds", "6", "--jobs", "2");
      // Progress lines appear only if the sweep takes long enough.
      return out.replaceAll(/^Store.*$|^\d+ of \d+ seeds .*\n|\. {3}.* runs\/s.*$/gm, "");
    };
    expect(await again()).toBe(await again());
  });

  it("draws the same run for a seed, whichever seed it starts from", async () => {
    const { path } = createDirectory();
    const commands = async (...args: readonly string[]) =>
      [...(await sweep(path, "send-once.mjs", ...args)).out.matchAll(/^Again.*$/gm)].map(([line]) => line);
    const all = await commands("--seeds", "6", "--from", "1");
    const tail = await commands("--seeds", "3", "--from", "4");
    expect(tail.length).toBeGreaterThan(0);
    expect(all.slice(-tail.length)).toEqual(tail);
  });

  it("refuses what glomers test would refuse, with 254", async () => {
    const { path } = createDirectory();
    const { code, err } = await sweep(path, "gossip.mjs", "--topology", "ring");
    expect([code, err]).toEqual([exitCode.badArguments, expect.stringContaining('"--topology ring"')]);
    expect((await sweep(path, "nosuch.mjs")).code).toBe(exitCode.badArguments);
  });
});

describe("failures", () => {
  /** Returns the first group's failure count. The output prints it after the example run's folder. */
  const readCount = (out: string): string | undefined => /^\d.*`store\/.*`\D*(\d+)/m.exec(out)?.[1];

  it.each([
    ["without shrinking", "0"],
    ...includeIfNightly(["and does not count a shrunk run again", "3600"]),
  ])("lists every failing seed of a sweep, %s", async (_, budget) => {
    const { path } = createDirectory();
    const swept = await sweep(
      path,
      "send-once.mjs",
      "--node-counts",
      "2",
      "--time-limit",
      "1",
      "--max-failures",
      "3",
      "--budget",
      budget,
    );
    const failed = [...swept.out.matchAll(/── seed (\d+)\n(?:.*\n)*?Store +(.*)\n/g)];
    expect(failed).toHaveLength(3);

    const { code, out } = await glomers(path, "failures");
    expect(code).toBe(exitCode.invalid);
    for (const [, seed, folder] of failed)
      expect(out).toMatch(new RegExp(`^- \\D*${seed}\\D*\`${folder}\`$`, "m"));
    expect(readCount(out)).toBe("3");
    expect(out.includes("--at ")).toBe(budget !== "0");
  });

  it("does not pass if a type of operation succeeds only in the final phase of every run", async () => {
    const args = "-w lin-kv --node-counts 1 --seeds 3 --faults pause --json".split(" ");
    const { code, out } = await sweep(createDirectory().path, "refuses-cas.mjs", ...args);
    expect(code).toBe(exitCode.unknown);
    expect(JSON.parse(out).tests[0].findings).toContainEqual(expect.objectContaining({ kind: "never-ok" }));
  });

  it("lists the seeds of a server for which one type of operation never succeeds, although only one run is stored", async () => {
    const { path } = createDirectory();
    const swept = await sweep(
      path,
      "refuses-cas.mjs",
      ..."-w lin-kv --node-counts 1 --seeds 3 --faults pause --no-final-phase".split(" "),
    );
    expect(swept.out).toContain("0 valid, 3 invalid");

    const { code, out } = await glomers(path, "failures");
    expect(code).toBe(exitCode.invalid);
    expect(readCount(out)).toBe("3");
    expect(out).toMatch(/^- \D*1\D*`store\/lin-kv\/.*`\n- \D*2, 3\D*$/m);
  });

  it("says only that none are stored if no sweep has run", async () => {
    const { code, out } = await glomers(createDirectory().path, "failures", "found");
    expect([code, out]).toEqual([exitCode.valid, "No failures are stored in found.\n"]);
  });

  it("lists a run that crashed, and keeps the node's text from becoming HTML", async () => {
    const { path } = createDirectory();
    writeFileSync(join(path, "throws.mjs"), 'export function server() { throw new Error("<b>oops"); }');
    await glomers(path, "sweep", "-w", "echo", "--module", "throws.mjs", "--seeds", "1");

    const { code, out } = await glomers(path, "failures");
    expect(code).toBe(exitCode.invalid);
    expect(out).toContain("&lt;b>oops");
    expect(out).toMatch(/^- \D*1\D*`store\//m);
  });
});

describe("the final phase of a sweep", () => {
  const deadAfterRestart = `
import { existsSync, writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
const isDead = existsSync("started");
writeFileSync("started", "");
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  let reply = { type: "echo_ok", echo: body.echo };
  if (body.type === "init") reply = { type: "init_ok" };
  else if (isDead) reply = { type: "error", code: 13, text: "no state" };
  console.log(JSON.stringify({ src: dest, dest: src, body: { ...reply, in_reply_to: body.msg_id } }));
});
`;

  it("leads with the first failure of a node that never worked", { tags: "nightly" }, async () => {
    const args = "-w echo --seeds 1 --faults partition".split(" ");
    const { code, out } = await sweep(createDirectory().path, "always-throws.mjs", ...args);
    expect(code).toBe(exitCode.invalid);
    expect(out).toMatch(/^INVALID .*\n?.*not implemented/m);
  });

  it("fails a node that stays dead after a restart, also when the run is shrunk, repeated or checked", async () => {
    const { path } = createDirectory();
    writeFileSync(join(path, "node.mjs"), deadAfterRestart);
    const args = "-w echo --module node.mjs --node-counts 1 --faults kill --rate 5 --time-limit 4 --seeds 1";
    const { code, out } = await glomers(path, "sweep", ...ONE_JOB, ...args.split(" "), "--budget", "3600");
    expect(code).toBe(exitCode.invalid);
    const commands = out.match(/^Again .*$/gm) ?? [];
    expect(commands.map((command) => command.includes(" --no-final-phase "))).toEqual([false, false]);
    const stores = [...out.matchAll(/^(?:Store|More +glomers check) +(.*)$/gm)];
    expect(stores).toHaveLength(2);
    for (const [, store = ""] of stores) {
      const checked = await glomers(path, "check", store, "--json");
      expect(checked.code).toBe(exitCode.invalid);
      expect(JSON.parse(checked.out).findings[0].story.phrases.headline).toEqual({
        id: "final-request-unanswered",
        params: { node: "n0", type: "echo" },
      });
    }
  });
});
