/**
 * A part's report and its stored run must include what the run's verdict omits, such as a violation, limit,
 * log or timeout.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { phrase } from "@gossip-glomers/diagnostics";
import { readRawTrace, verifyFactsOf, verifySteps } from "@gossip-glomers/diagnostics/testing/proofs";
import { checkRun, NO_OVERRIDES } from "@gossip-glomers/engine/stored";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { disk } from "@gossip-glomers/trace/store";
import { expect, it } from "vitest";
import { runPart } from "../utils/failed-part.ts";
import { glomers } from "../utils/glomers.ts";
import { MAX_ROWS, omitListing } from "../utils/one-screen.ts";
import { ANY_NUMBER, ANY_TIME, ANY_WORD, regex, toPattern } from "../utils/wording.ts";

/** Piped output has one extra line, which announces the verdict early. */
const MAX_PIPED_PARTS = MAX_ROWS + 1;

const ADD = phrase("step-requests", {
  client: ANY_WORD,
  node: ANY_WORD,
  request: phrase("request-other", { f: "add", value: { edn: ANY_WORD }, isThirdPerson: false }),
});
const LIN_KV = { node: ANY_WORD, service: "lin-kv", key: null };
const UPDATE = phrase("step-service-sets", {
  ...LIN_KV,
  serviceKey: { json: `"${ANY_WORD}"` },
  from: null,
  to: { json: '[["r",6,null],["r",9,null]]' },
});
const STORED_VALUE = phrase("step-service-returns", {
  ...LIN_KV,
  serviceKey: { json: '"n0"' },
  value: { json: "[0]" },
});

it.each([
  [
    "4",
    "ignores-adds-under-load",
    "n1 and n2 never replied to any add request.",
    regex`${ADD}.*\n.*${phrase("step-gives-up", { client: ANY_WORD })}`,
  ],
  ["3c", "values-in-service", "which it cannot have received from any node", regex`\n▶.*${STORED_VALUE}`],
  ["6b", "waits-for-service", "not totally available", regex`\n▶.*${UPDATE}`],
  [
    "1",
    "sometimes-malformed",
    phrase("reply-has-extra-field", { node: ANY_WORD, type: "echo", name: ANY_WORD }),
    regex`\n▶.*${phrase("step-malformed-reply", { node: ANY_WORD })}`,
  ],
  [
    "3e --maelstrom-compat",
    "leaf-clears-queue",
    "messages per operation; the limit is 20.",
    /n\d+ (?=.*n\d+).*"broadcast"/,
  ],
])(
  "%s of the node %s fails with a story, which its stored run keeps",
  async (words, mode, headline, step) => {
    const [part = "", ...flags] = words.split(" ");
    const { directory, code, out } = await runPart(part, mode, ...flags);
    expect(code).toBe(1);
    expect(omitListing(out).trimEnd().split("\n").length).toBeLessThanOrEqual(MAX_PIPED_PARTS);
    const more = await glomers(directory, "check", "store/latest", "--page");
    for (const text of [out, more.out]) {
      expect(text).toMatch(toPattern(headline));
      expect(text).toMatch(step);
    }
    // A malformed reply invalidates the run itself. The other nodes break only their part's requirements.
    const label = mode === "sometimes-malformed" ? "INVALID" : "FAILED";
    expect(more.out).toMatch(new RegExp(`^${label} .*^Part +Challenge ${part} failed: `, "ms"));
    expect(more.code).toBe(1);
    const folder = join(directory, "store/latest");
    expect(readFileSync(join(folder, "page.html"), "utf8")).toContain(`Challenge ${part} failed`);

    const { run, part: stored } = checkRun(folder, NO_OVERRIDES, disk);
    const findings = stored?.finding ? [stored.finding] : [];
    const steps = findings.flatMap(({ story }) => story.steps);
    const raw = readRawTrace(run.events, () => []);
    expect([...verifyFactsOf(findings, run.events), ...verifySteps(steps, raw)]).toEqual([]);
  },
);

it("an error in reply to the setup is no crash on the screen, although scripts are still told so", async () => {
  const { directory, out } = await runPart("3a", "refuses-topology");
  const checked = await glomers(directory, "check", "store/latest");
  for (const text of [out, checked.out]) expect(text).toContain("a node could not be set up");
  const { row: part } = JSON.parse((await glomers(directory, "check", "store/latest", "--json")).out);
  expect(part.shortfalls).toEqual(["crash in the smoke run"]);
});

it("a pass counts the requests that were never answered", async () => {
  const { code, out } = await runPart("3c", "pulls-on-read");
  const warning = phrase("requests-never-answered", {
    counts: [{ type: "read", count: ANY_NUMBER }],
    node: ANY_WORD,
    at: ANY_TIME,
  });
  expect(out.replace(/\s+/g, " ")).toMatch(regex`warning: ${warning} ${phrase("each-waited-during-loss")}`);
  expect(code).toBe(0);
  expect((await runPart("3b", "pulls-on-read")).out).not.toMatch(/warning/i);
});

it.each([
  ["--lang js", "node.mjs", /\n {2}gossip\(\{ message \}\) \{.*?\},/s, "unknown message type gossip"],
  ["--library", "server.ts", /node\.on\(gossip.*/, 'does not serve "gossip"'],
])("a template's missing handler is on the first screen, once: %s", async (flags, file, handler, log) => {
  const directory = createProject({});
  await glomers(directory, "new", "node", "-w", "broadcast", ...flags.split(" "));
  const path = join(directory, "node", file);
  writeFileSync(path, readFileSync(path, "utf8").replace(handler, ""));
  const { out } = await glomers(join(directory, "node"), "challenges", "3b", "--seed", "1");
  expect(out.replace(/\s+/g, " ").split(log), out).toHaveLength(2);
});
