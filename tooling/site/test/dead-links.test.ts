import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { listDeadLinks } from "../scripts/dead-links.ts";

test("a link is dead if its page or its anchor is missing, or if it ignores the site's path", () => {
  const folder = mkdtempSync(join(tmpdir(), "glomers-site-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const live = ["#here", "./page.html#here", "../index.html", "https://example.com/"];
  const dead = ["#gone", "./gone.html#here", "../index.html#here", "/manual/page.html#here"];
  const links = [...live, ...dead].map((href) => `<a class="link" href="${href}">text</a>`);
  mkdirSync(join(folder, "manual"));
  writeFileSync(join(folder, "index.html"), "");
  writeFileSync(join(folder, "manual/page.html"), `<h1 id="here">Here</h1>${links.join("")}`);
  expect(listDeadLinks(folder)).toEqual(dead.map((href) => `${href} in manual/page.html`));
});
