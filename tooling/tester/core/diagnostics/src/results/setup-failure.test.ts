import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { verifyFact } from "../../test/proofs/proofs.ts";
import { readRawTrace } from "../../test/proofs/raw-trace.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import { explainMaelstromCrash } from "../stored/maelstrom-crash.ts";
import { render } from "../wording/render.ts";
import { explainSetupFailure } from "./setup-failure.ts";

/** n0 receives `init`, writes to stderr, and exits. */
function exitAtInit(code: number, stderr: readonly string[]): RunBuilder {
  const builder = new RunBuilder();
  builder.send("c0", "n0", { type: "init", msg_id: 1 });
  builder.wait(1).log("n0", ...stderr);
  builder.fault("n0", { fault: "exited", code, signal: null, stdout: [], stderr });
  return builder;
}

const CONTEXT = ["Error: could not parse a request", "", "Caused by:"];
const UNKNOWN_INIT = "unknown variant `init`, expected `echo` at line 1 column 40";

test.each<[code: number, stderr: readonly string[], ids: readonly string[]]>([
  [0, [], ["advice-run-until-killed"]],
  [1, [], []],
  [1, ["the port is in use"], []],
  [1, ["open config.json: no such file or directory"], ["advice-working-directory"]],
  [1, ["Error: Cannot find module '/e/state' imported from /e/server.ts"], ["advice-build-typescript"]],
  [1, ["SyntaxError [ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX]: TypeScript enum"], ["advice-build-typescript"]],
  [1, ["open /etc/node/config.json: no such file or directory"], []],
  [1, ["/home/ann/run.sh: line 2: ./node: No such file or directory"], ["advice-working-directory"]],
  [1, ["Error: Cannot find module '/tmp/node.js'"], ["advice-working-directory"]],
  [0, ["no such file, using defaults"], ["advice-run-until-killed", "advice-working-directory"]],
  [1, [...CONTEXT, `    ${UNKNOWN_INIT}`], ["exited-without-handler"]],
  [1, [...CONTEXT, "    0: invalid body", `    1: ${UNKNOWN_INIT}`], ["exited-without-handler"]],
  [1, [...CONTEXT, "    unknown variant `n0`, expected `init`"], []],
])("an exit with %d after %j is explained by %j", (code, stderr, ids) => {
  const { events } = exitAtInit(code, stderr);
  const { facts, advice } = explainSetupFailure(runOfEvents(events), { node: "n0", problem: "exit" });
  const raw = readRawTrace(events, () => []);
  expect([...facts, ...advice].flatMap((sentence) => verifyFact(sentence, raw))).toEqual([]);
  expect([...facts, ...advice].map(({ id }) => id)).toEqual(ids);
});

test("the report on a Maelstrom run quotes the root cause of an error", () => {
  const stderr = [...CONTEXT, "    missing field `key`"];
  const run = runOfEvents(exitAtInit(1, []).events.filter(({ kind }) => kind !== "fault"));
  const crash = { kind: "node-exited", node: "n0", status: 1, stdout: [], stderr } as const;
  const [finding] = explainMaelstromCrash(crash, { run, nodeLogs: new Map() });
  expect(render(finding?.story.phrases.because ?? [])).toMatch(/^n0 crashed: "missing field `key`"/);
  expect(finding?.story.quotes).toContain("stderr: Error: could not parse a request");
});
