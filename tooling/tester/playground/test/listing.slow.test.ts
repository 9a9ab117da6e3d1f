import { expect } from "vitest";
import { encodeLink } from "../src/workspace/share-link.ts";
import { browserTest, openPage, PAGE_URL } from "./page.ts";
import { STALE_COUNTER } from "./stale-counter.ts";

browserTest("the listing, the editor, the cause and the diagram all show a lost update", async () => {
  const { page, errors } = await openPage(`${PAGE_URL}${await encodeLink(STALE_COUNTER)}`);

  // The listing has the wait, the other handler and the overwrite, in that order.
  const listing = page.locator(".explanation .beside", { hasText: "checkpoint" });
  expect(await listing.innerText()).toMatch(/await kv\.write.*counter \+= 1.*counter = reached \+ 1/s);

  // The editor marks the overwrite, and the cause names its line.
  const marked = page.locator(".editor .has-note");
  expect(await marked.innerText()).toContain("counter = reached + 1");
  expect(await marked.getAttribute("data-note")).toMatch(/line 9\b.*line 17\b/);
  expect(await page.locator(".because").innerText()).toMatch(/waited at \S+:9\b.*line 17\b/);

  // The network diagram draws the single node apart from its service.
  const service = await page.locator(".network .service rect").boundingBox();
  const dot = await page.locator(".network .node circle").first().boundingBox();
  expect(dot && dot.y + dot.height).toBeLessThan(service?.y ?? 0);
  expect(errors).toEqual([]);
});

browserTest("a precomputed run gets a listing too, which marks the line that the editor marks", async () => {
  const { page } = await openPage(`${PAGE_URL}#3c`);
  expect(await page.locator(".listing tr:has(.mark)").innerText()).toContain("node.send(neighbour");
});
