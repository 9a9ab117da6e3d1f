import { expect, test } from "vitest";
import { limit } from "../generator/combinators.ts";
import { seconds } from "../vocabulary.ts";
import { SetupError } from "./cluster.ts";
import type { SimulationConfig } from "./config.ts";
import { afterInit, type Behaviour, countUp, createEchoWorkload, runScenario } from "./scenario.fixture.ts";

const NOT_SUPPORTED = { type: "error", code: 10 };
const MALFORMED = { type: "echo_okay" };
const UNAVAILABLE = { type: "error", code: 11 };

/** Makes ten echoes, waits ten seconds, and makes a final one. */
async function run(behaviour: Behaviour, config: Partial<SimulationConfig> = {}) {
  const workload = createEchoWorkload(10, { finalGenerator: () => limit(1, countUp("echo")) });
  const scenario = await runScenario({
    behaviour,
    workload,
    config: { endsAtFatalMistake: true, ...config },
  });
  const { fatalMistake, interrupted, history } = scenario.run;
  return { fatalMistake, interrupted, history, end: scenario.trace.at(-1)?.at ?? 0 };
}

function misbehaveAtThirdEcho(misbehave: Behaviour): Behaviour {
  return afterInit((request, self) => {
    if (request.echo === 2) misbehave(request, self);
    else self.reply({ type: "echo_ok", echo: request.echo ?? null });
  });
}

const exits = misbehaveAtThirdEcho((_, self) => self.exit(1));
const repliesMalformed = afterInit((_, self) => self.reply(MALFORMED));
const refusesAll = afterInit((_, self) => self.reply(NOT_SUPPORTED));

test.each([
  ["exit", exits, 3],
  ["broken handler", repliesMalformed, 10],
  ["broken handler", refusesAll, 10],
])("the mistake '%s' ends a run only if the caller asks for that", async (mistake, behaviour, operations) => {
  const early = await run(behaviour);
  expect(early).toMatchObject({ fatalMistake: mistake, interrupted: false });
  expect(early.history).toHaveLength(2 * operations);
  expect(early.end).toBeLessThan(seconds(1));

  const whole = await run(behaviour, { endsAtFatalMistake: false });
  expect(whole.fatalMistake).toBeUndefined();
  expect(whole.history).toHaveLength(2 * 11);
});

test.each<[string, Behaviour]>([
  ["a timeout", misbehaveAtThirdEcho(() => {})],
  ["one refusal among successes", misbehaveAtThirdEcho((_, self) => self.reply(NOT_SUPPORTED))],
  ["one malformed reply among successes", misbehaveAtThirdEcho((_, self) => self.reply(MALFORMED))],
  ["errors that time may cure", afterInit((_, self) => self.reply(UNAVAILABLE))],
])("a run goes on after %s", async (_, behaviour) => {
  const { fatalMistake, history } = await run(behaviour);
  expect(fatalMistake).toBeUndefined();
  expect(history).toHaveLength(2 * 11);
});

test("an exit late in the recovery is seen", async () => {
  const { fatalMistake, end } = await run(
    misbehaveAtThirdEcho((request, self) => {
      self.reply({ type: "echo_ok", echo: request.echo ?? null });
      self.after(9_000, () => self.exit(1));
    }),
  );
  expect(fatalMistake).toBe("exit");
  expect(end).toBeGreaterThanOrEqual(seconds(9));
});

test("an exit before init is still a failed setup", async () => {
  await expect(run((_, self) => self.exit(1))).rejects.toThrow(SetupError);
});
