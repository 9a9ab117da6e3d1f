/**
 * Assigns the pages that have commands to Turborepo tasks. A task runs exactly the pages among its `inputs`,
 * so it cannot cache the result of a page that it does not hash.
 */
import { readFileSync } from "node:fs";
import { join, matchesGlob } from "node:path";
import { type Document, documents } from "@gossip-glomers/site/documents";
import { parseSteps, type Step } from "./samples.ts";

interface Page extends Document {
  readonly steps: readonly Step[];
}

interface TurboConfig {
  readonly tasks: Readonly<Record<string, { readonly inputs?: readonly string[] }>>;
}

const { tasks }: TurboConfig = JSON.parse(readFileSync(join(import.meta.dirname, "../turbo.json"), "utf8"));

export const pages: readonly Page[] = documents
  // Its JSON is generated from the schemas, and protocol's own tests keep it up to date.
  .filter(({ path }) => path !== "packages/protocol/docs/messages.md")
  .map((document) => ({ ...document, steps: parseSteps(document.text) }))
  .filter(({ steps }) => steps.length > 0);

export const MANUAL_TASK = "test:pages-manual";
export const WRITE_UPS_TASK = "test:write-ups";

/** Its pages start processes on the real clock: with `--bin`, or to confirm a crash. */
export const REAL_TIME_TASK = "test:real";

export function listPages(task: string): readonly Page[] {
  const globs = tasks[task]?.inputs ?? [];
  return pages.filter(({ path }) => globs.some((glob) => matchesGlob(`$TURBO_ROOT$/${path}`, glob)));
}
