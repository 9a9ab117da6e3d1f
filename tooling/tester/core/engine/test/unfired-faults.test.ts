/** A scripted fault that never fired leaves a run without a verdict, and a warning names its line. */
import { echo, message, type Node } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { inVirtualTime, parseTestArguments, type RunResult, runAndJudge } from "../src/index.ts";

const notice = message<Record<string, never>>("notice");

/** Sends n1 a message for each request. */
function server(node: Node): void {
  node.on(notice, () => {});
  node.on(echo.echo, (request) => {
    node.send("n1", notice, {});
    return { echo: request.echo };
  });
}

const OPERATIONS = ['1s n0 echo "a"', '3s n2 echo "b"'];

async function run(
  faults: readonly string[],
  args: readonly string[] = [],
  maxEvents?: number,
): Promise<RunResult> {
  const script = [...OPERATIONS, ...faults].flatMap((line) => ["--at", line]);
  const options = parseTestArguments([
    ..."-w echo --module any --node-count 3".split(" "),
    ...script,
    ...args,
  ]);
  const outcome = await runAndJudge({ options, seed: 1, environment: inVirtualTime(server), maxEvents });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  return outcome.judged;
}

function expectUnfired(
  { valid, findings }: RunResult,
  lines: readonly string[],
  verdict: RunResult["valid"] = "unknown",
): void {
  const headline = { id: "scripted-faults-unfired", params: { lines } };
  expect(valid).toBe(verdict);
  expect(findings).toMatchObject([
    { kind: "unfired-fault", severity: "warning", story: { phrases: { headline } } },
  ]);
}

test.each([
  "0-0.1s kill n0 after send echo_ok",
  "0-0.1s kill n0 n1 after send",
  "0-0.1s power-loss n0 after send echo_ok",
  "2-2.1s kill n1",
  "2-2.1s pause n1",
  "2-2.1s clock n1 +1s",
  "0.5-1.5s lose n0->n1",
  "0.5s delay n1 10ms",
  "0.5-1.5s repeat n0",
  // This partition drops no message, but nodes that do not communicate tolerate it by design.
  "1.5-2s cut n0",
])("%s fires", async (line) => {
  const { findings } = await run([line]);
  expect(findings.map(({ kind }) => kind)).not.toContain("unfired-fault");
});

test.each([
  "2-2.1s kill n0 after send echo_ok",
  "0-0.1s kill n0 after send echo_ok 2",
  "0s power-loss n0 before write",
  "0s repeat n0->lin_kv",
  "0s cut n0 n1 n2",
  "0s cut n0->n7",
])("%s never fires", async (line) => {
  expectUnfired(await run([line]), [line]);
});

test.each(["1.5-2.5s lose n0->n1", "0s delay n1->n0 10ms", "0s repeat n0->lin-kv"])(
  "%s meets no message, which a correct node may cause, so the run passes with a warning",
  async (line) => {
    expectUnfired(await run(["0.5-1.5s lose n0->n1", line]), [line], true);
  },
);

test("the warning points out a message type that the node never sent", async () => {
  const { findings } = await run(["0-0.1s kill n0 after send eko_ok"]);
  expect(findings.map(({ summary }) => summary)).toEqual([
    `The scripted fault "0-0.1s kill n0 after send eko_ok" never fired. n0 sent no message of type eko_ok. Check the type's spelling in the script. If the script is a regression test, it may now miss its bug. Run a new sweep to check.`,
  ]);
});

test.each([
  ["0-0.1s kill n0 after send echo_ok", "0.5-0.6s kill n0 after send echo_ok"],
  ["1.5-2.5s kill n0", "2-2.1s pause n0"],
])("%s does not count for %s", async (fired, unfired) => {
  expectUnfired(await run([fired, unfired]), [unfired]);
});

test("a kill that --max-down skips is unfired, even if the node is killed later", async () => {
  const faults = ["1.5-2s kill n0", "1.6-1.7s kill n1", "2.5-2.6s kill n1"];
  expectUnfired(await run(faults, ["--max-down", "1"]), ["1.6-1.7s kill n1"]);
});

test("a run that was cut short proves nothing about its faults", async () => {
  const { findings, interrupted } = await run(["0-0.1s kill n2 after send echo_ok"], [], 15);
  expect(interrupted).not.toBeNull();
  expect(findings.map(({ kind }) => kind)).not.toContain("unfired-fault");
});
