import { expect, it } from "vitest";
import { identifyOtherRuntime } from "./other-runtime.ts";

const READ = "process.stdin.pipe(node);";

it.each([
  [[`${READ} // like Bun.sleep(1)`]],
  [[`${READ} log("or use Deno.env.get()");`]],
  [[`${READ} if (process.versions.bun) Bun.gc();`]],
  [[`${READ} if ((globalThis as any).Deno) Deno.exit();`]],
  [[`${READ} if (isBun) Bun.gc();`, 'export const isBun = typeof Bun !== "undefined";']],
  [[`import type { FileSink } from "bun";\n${READ}`]],
])("%j is for Node", (texts) => expect(identifyOtherRuntime(texts, [])).toBeNull());

it.each([
  [`${READ} await Bun.sleep(1);`, "Bun", true],
  [`import { sleep } from "bun"; ${READ}`, "Bun", true],
  [`#!/usr/bin/env bun\n${READ}`, "Bun", false],
  [`import "https://localhost/a.ts"; ${READ}`, "Deno", true],
  ['if (typeof Deno === "undefined") throw new Error(); read(Deno.stdin);', "Deno", true],
  [`#!/usr/bin/env -S deno run\nread("Deno" in globalThis ? Deno.stdin : process.stdin);`, "Deno", false],
])("%j needs %s, and uses its API: %s", (text, name, usesApi) =>
  expect(identifyOtherRuntime([text], [])).toEqual({ name, isRequired: true, usesApi }),
);
