import { assert, beforeAll, expect, test } from "vitest";
import { assertFinished, runWorkspace } from "../../test/run-in-node.ts";
import { STALE_COUNTER } from "../../test/stale-counter.ts";
import * as bundle from "../recorder/bundle.ts";
import { checkUpload } from "./check-upload.ts";
import type { ReplayRequest } from "./messages.ts";
import { replay } from "./replay.ts";

let request: ReplayRequest;

beforeAll(async () => {
  const response = await runWorkspace(STALE_COUNTER);
  assertFinished(response);
  const [finding] = response.data.findings;
  assert(finding !== undefined);
  const { code: source, options, seed } = STALE_COUNTER;
  request = { source, options, seed, trace: response.trace, finding };
});

test("records the wait, the other handler and the overwrite", async () => {
  const code = await replay(request, bundle);
  const lines = code?.executions.flatMap((execution) => execution.lines.map(({ line }) => line));
  expect(lines).toEqual(expect.arrayContaining([9, 17, 10]));
});

test("discards a replay that differs", async () => {
  expect(await replay({ ...request, source: request.source.replace('"-"', '"+"') }, bundle)).toBeNull();
});

test("discards a replay that throws", async () => {
  expect(await replay({ ...request, source: "{" }, bundle)).toBeNull();
});

test("discards a replay that is too large", async () => {
  expect(await replay(request, bundle, 10)).toBeNull();
});

test("an uploaded run has the code of its code.json, unless that is malformed", async () => {
  const upload = (codeJson: string) => {
    const encoder = new TextEncoder();
    const files = new Map([
      ["run/trace.jsonl", encoder.encode(`${request.trace}\n`)],
      ["run/code.json", encoder.encode(codeJson)],
    ]);
    const response = checkUpload({ kind: "check", files, path: "run", workload: "unique-ids" });
    assertFinished(response);
    return response.data.code;
  };
  const code = await replay(request, bundle);
  expect(upload(JSON.stringify(code))).toEqual(code);
  expect(upload("{")).toBeUndefined();
});
