import { expect, it } from "vitest";
import { PLAIN_CRASH } from "../crash.ts";
import { createFailure, type Failure } from "./examined-attempt.fixture.ts";
import { readVirtualTimeFacts } from "./virtual-time-facts.ts";

async function read(
  failure: Failure,
  { hasFaults = false, mayHideRealIo = false, isEmulatedRuntime = false },
) {
  return readVirtualTimeFacts(...(await createFailure(failure)), {
    hasFaults,
    mayHideRealIo,
    isEmulatedRuntime,
  });
}

it.each([
  ["a stuck node may await real I/O if its runtime can hide that", false, true, true],
  ["it does not if its runtime reports all I/O", false, false, false],
  ["a wrong answer is not due to real I/O", true, true, false],
])("%s", async (_, isProven, mayHideRealIo, mayAwaitRealIo) => {
  expect(await read({ evidence: { isProven } }, { mayHideRealIo })).toMatchObject({
    virtual: { mayAwaitRealIo },
  });
});

it("a wrong answer is not due to real I/O, even if the node is stuck too", async () => {
  const facts = await read({ anomaly: "wrong-answer" }, { mayHideRealIo: true });
  expect(facts).toMatchObject({ mayBeStuck: true, virtual: { mayAwaitRealIo: false } });
});

it.each<[string, NonNullable<Failure["evidence"]>, boolean, boolean]>([
  ["a wrong answer of a program for Deno may be due to a shim error", {}, true, true],
  ["so may an extra test that was too short", { problem: null, inconclusiveReason: "too short" }, true, true],
  ["that of a program for Node is not", {}, false, false],
  ["nor is a storm", { problem: "storm" }, true, false],
  ["a crash has rules of its own", { status: "crashed", crash: PLAIN_CRASH }, true, false],
])("%s", async (_, evidence, isEmulatedRuntime, mayHaveHitShimError) => {
  expect(await read({ evidence }, { isEmulatedRuntime })).toMatchObject({
    hasFailed: true,
    virtual: { mayHaveHitShimError },
  });
});

it.each([true, false])("a failure has faults as its options do: %s", async (hasFaults) => {
  expect(await read({}, { hasFaults })).toMatchObject({ virtual: { hasFaults, hasShownBug: false } });
});
