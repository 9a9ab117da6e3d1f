/** On a small laptop, the HTML report starts with the evidence, and marks the same lines as the terminal. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { createBrowserContext, hasBrowser } from "@gossip-glomers/test-utils/browser";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import type { Locator } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { fixture, glomers } from "../utils/glomers.ts";

const LAPTOP = { width: 1366, height: 650 };

/** The line of the node that `openFailure` fills in. */
const FAULTY_PLACE = "node.mjs:6";

const SHARE = 'for (const peer of self.peers) post(peer, { type: "share", message });';

async function openFailure(part: string, statement: string) {
  const source = `import { answer, on, post, self } from "./wire.mjs";
const seen = new Set();
on.topology = answer;
on.broadcast = (request) => {
  const { message } = request.body;
  ${statement}
  seen.add(message);
  answer(request);
};
on.share = ({ body }) => seen.add(body.message);
on.read = (request) => answer(request, { messages: [...seen] });`;
  const wire = readFileSync(fixture("lost-values/wire.mjs"), "utf8");
  const folder = createProject({ "node.mjs": source, "wire.mjs": wire });
  const { code, out } = await glomers(
    folder,
    "challenges",
    ...part.split(" "),
    "--module",
    "node.mjs",
    "--virtual",
    "--seed",
    "1",
  );
  expect(code, out).toBe(1);

  const context = await createBrowserContext({ offline: true, viewport: LAPTOP });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await page.goto(pathToFileURL(join(folder, "store/latest/page.html")).href);
  await page.locator("#run").waitFor();
  return { page, out };
}

function measure(locator: Locator): Promise<Record<"top" | "right" | "bottom" | "left", number>> {
  return locator.first().evaluate((element) => element.getBoundingClientRect().toJSON());
}

describe.skipIf(!hasBrowser)("the first screen", () => {
  test.each([
    ["an exception", "3a", "seen.push(message);", [FAULTY_PLACE]],
    ...includeIfNightly(
      ["a rejected value", "3a", "if (!message) return answer(request);", []],
      ["a lost message", "3c", SHARE, [FAULTY_PLACE]],
    ),
  ])(
    "lists the code for %s beside the diagram, with the terminal's marks",
    async (_, part, statement, marks) => {
      const { page, out } = await openFailure(part, statement);
      const shownCase = page.locator(".case").first();
      const row = await measure(shownCase.locator(".execution tr", { hasText: FAULTY_PLACE }));
      expect(row.left).toBeGreaterThan((await measure(shownCase.locator(".story"))).right);
      expect(row.bottom).toBeLessThan(LAPTOP.height);
      expect(row.bottom).toBeLessThan((await measure(shownCase.locator(".details"))).top);
      expect(await shownCase.locator(".sender").count()).toBe(0);

      const listMarks = (text: string): readonly string[] => text.match(/(?<=^▶[ ⋮]+)\w+\.mjs:\d+/gm) ?? [];
      const places = await shownCase.locator(".place").allTextContents();
      expect({ page: listMarks(places.join("\n")), terminal: listMarks(out) }).toEqual({
        page: marks,
        terminal: marks,
      });
    },
  );

  test("starts with the propagation chart if a latency limit was missed", { tags: "nightly" }, async () => {
    const { page } = await openFailure("3d --maelstrom-compat", `setTimeout(() => { ${SHARE} }, 700);`);
    const chart = await measure(page.locator(".way"));
    expect(chart.top).toBeLessThan(LAPTOP.height / 2);
    expect(chart.bottom).toBeLessThanOrEqual((await measure(page.locator(".case"))).top);
  });
});

test.skipIf(!hasBrowser)(
  "a long listing opens on its marked line, with the setup folded and the diagram in view",
  async () => {
    const work = Array.from({ length: 28 }, (_, index) => `const step${index} = message + ${index};`);
    const { page } = await openFailure("3c", [...work, "if (self.id === '') return;", SHARE].join("\n  "));
    for (const selector of [".execution .mark", ".story .root-cause"]) {
      const box = await page.locator(selector).first().boundingBox();
      expect(box?.y).toBeGreaterThan(0);
      expect((box?.y ?? 0) + (box?.height ?? 0)).toBeLessThan(LAPTOP.height);
    }
    expect(await page.locator(".listing details.setup:not([open])").count()).toBe(1);
  },
);

test.skipIf(!hasBrowser)("on a phone, each call bar is to the left of its row's text", async () => {
  const { page } = await openFailure(
    "3a",
    "if (!message) return [1].map(() => {\n seen.clear();\n answer(request);\n });",
  );
  await page.setViewportSize({ width: 390, height: 800 });
  const gaps = await page.locator(".execution tr").evaluateAll((rows) =>
    rows
      .map((row) => row.ownerDocument.defaultView.getComputedStyle(row))
      .filter(({ backgroundImage }) => backgroundImage.includes("gradient"))
      .map((style) => Number.parseFloat(style.paddingLeft) - Number.parseFloat(style.backgroundPositionX)),
  );
  expect(gaps).not.toEqual([]);
  expect(Math.min(...gaps)).toBeGreaterThan(0);
});
