import * as fc from "fast-check";
import { expect, test } from "vitest";
import { RELEASED_LINKS } from "../../test/released-links.ts";
import { loadWorkspace } from "./load-workspace.ts";
import { decodeLink, encodeLink } from "./share-link.ts";

// One link of each version. Links like these are in circulation, so never change an entry; only add.
test.each([
  [
    "#3c=1.FcpBCsIwEAXQq3yyaQsdWizqYYyLNI3g5o8kk1oQz-QF3PVi4lu_i0vbQ7PhVhntrkRJeU25pS6pw8sTGAbsX-4fz7en6508MWcNSwzFIPKfErXScIRIMDQHORXEauAITo3rz9cf",
    {
      step: "3c",
      code: "export function server(node) {\n  // ünï\n}\n",
      options: "-w broadcast --node-count 5 --at '2-6s cut n0 n3'",
      seed: 7,
    },
  ],
  ["#1=2.i1bS11dIzk9JVdJR0i1XSE3OyFfSMY8FAA", { step: "1", code: "// code", options: "-w echo", seed: 7 }],
  ["#1=3.i1bS11dIzk9JVdJR0i1XSE3OyFfSMY8FAA", { step: "1", code: "// code", options: "-w echo", seed: 7 }],
  ["#1=4.i1bS11dIzk9JVdJR0i1XSE3OyFfSMY8FAA", { step: "1", code: "// code", options: "-w echo", seed: 7 }],
  [
    "#5c=5.i1bS11dIzk9JVdJR0i1XyE5My05U0jHXAQmbJinFAgA",
    { step: "5c", code: "// code", options: "-w kafka", seed: 7, baseline: "// 5b" },
  ],
])("a released link still decodes: %s", async (link, workspace) =>
  expect(await decodeLink(link)).toEqual(workspace),
);

test.each([
  [1, "-w echo --no-final-phase --latency 0 --even-turns --start-date 2026-01-01"],
  [2, "-w echo --no-final-phase --start-date 2026-01-01"],
  [3, "-w echo --no-final-phase"],
  [4, "-w echo"],
  [5, "-w echo"],
])("a link of version %d gets the defaults that its author had", async (version, options) => {
  const { workspace } = await loadWorkspace(`#1=${version}.i1bS11dIzk9JVdJR0i1XSE3OyFfSMY8FAA`);
  expect(workspace.options).toBe(options);
});

test("an older link loses the flags that no longer exist", async () => {
  const options = "-w echo --at '1s n0 echo \"a  b\"' --final-phase";
  const link = await encodeLink({ step: "1", code: "", options: `${options} --official-figures`, seed: 1 });
  expect(await loadWorkspace(link.replace("=4.", "=3."))).toMatchObject({ workspace: { options } });
});

test("any code survives a round trip through a link", async () => {
  const baselines = fc.option(fc.string(), { nil: undefined });
  await fc.assert(
    fc.property(fc.string({ unit: "grapheme" }), fc.nat(), baselines, async (code, seed, baseline) => {
      const workspace = { step: "6c", code, options: "-w echo", seed, baseline };
      const hash = await encodeLink(workspace);
      expect(await loadWorkspace(hash)).toEqual({ workspace, link: "opened", hash });
    }),
  );
});

test("a link that is cut off anywhere after its step is reported as damaged", async () => {
  const link = RELEASED_LINKS.starterOf3c;
  for (let length = "#3c=".length; length < link.length; length++) {
    expect(await loadWorkspace(link.slice(0, length))).toMatchObject({
      workspace: { step: "3c" },
      link: "damaged",
    });
  }
});

test.each([
  ["", null],
  ["#3c", null],
  ["#3c=9.FcpBCsI", "newer"],
  ["#7=3.i1bS11dIzk9JVdJR0i1XSE3OyFfSMY8FAA", "damaged"],
  ["#1%3D3.i1bS11dIzk9JVdJR0i1XSE3OyFfSMY8FAA", "damaged"],
])("the link status of %j is %j", async (hash, link) =>
  expect(await loadWorkspace(hash)).toMatchObject({ link }),
);

test.each(["", "#3c", "#3c=1.", "#3c=1.AAAA", "#3c=9.FcpBCsI", "#3c=1.i0YCAA", "#__proto__=1.x"])(
  "%j decodes to null",
  async (hash) => expect(await decodeLink(hash)).toBeNull(),
);
