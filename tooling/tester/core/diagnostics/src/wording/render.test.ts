import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { expect, test } from "vitest";
import { plainFinding } from "../finding/finding.ts";
import { renderFinding } from "../finding/render-finding.ts";
import { bodyValue, historyValue, phrase } from "./phrase.ts";
import { render } from "./render.ts";
import { WORDING } from "./table.ts";

const answersNil = phrase("step-replies", {
  node: "n0",
  reply: phrase("reply-value", { value: historyValue(null) }),
});

test("every id is kebab-case, and is defined in exactly one file", async () => {
  const source = join(import.meta.dirname, "phrases");
  const files = listFolder(source);
  const ids: string[] = [];
  for (const file of files) {
    const exports: Record<string, object> = await import(join(source, file));
    for (const [name, table] of Object.entries(exports)) {
      if (name.endsWith("_WORDING")) ids.push(...Object.keys(table));
    }
  }
  expect(ids.toSorted()).toEqual(Object.keys(WORDING).toSorted());
  expect(ids.filter((id) => !/^[a-z\d]+(-[a-z\d]+)*$/.test(id))).toEqual([]);
});

test("an unknown id or wrong params do not compile", () => {
  // @ts-expect-error There is no such id.
  phrase("no-such-id");
  // @ts-expect-error The params are missing.
  phrase("was-down");
  // @ts-expect-error A count is a number.
  phrase("more-findings", { count: "3" });
  // @ts-expect-error A nested phrase is no string.
  phrase("step-but-lost", { step: "n0 sends the value to n1" });
  expect(phrase("was-down", { node: "n0" })).toEqual({ id: "was-down", params: { node: "n0" } });
});

test("an override also applies to nested phrases", () => {
  const lost = phrase("step-but-lost", { step: phrase("step-carries-value", { from: "n0", to: "n1" }) });
  expect(render(lost)).toBe("n0 sends the value to n1, but the message is lost");
  expect(render(lost, { overrides: { "step-carries-value": ({ from, to }) => `${from} → ${to}` } })).toBe(
    "n0 → n1, but the message is lost",
  );
  expect(
    render(lost, { overrides: { "step-but-lost": ({ step }, renderer) => `(${renderer.phrase(step)})` } }),
  ).toBe("(n0 sends the value to n1)");
});

test("an empty override leaves a phrase out of all text of a finding", () => {
  const finding = plainFinding("undecided", "warning", {
    headline: phrase("run-incomplete"),
    because: [phrase("advice-maelstrom-does-not-notice"), phrase("advice-close-other-programs")],
  });
  expect(renderFinding(finding, { overrides: { "advice-maelstrom-does-not-notice": "" } })).toMatchObject({
    summary: "The run is incomplete. Close other programs and rerun the test.",
    story: { because: "Close other programs and rerun the test." },
  });
});

test("an empty override leaves no empty line in details or quotes", () => {
  const finding = plainFinding("undecided", "warning", {
    headline: phrase("run-incomplete"),
    details: [phrase("detail-output", { stream: "stdout", line: "hello" })],
  });
  const { details, story } = renderFinding(finding, { overrides: { "detail-output": "" } });
  expect(details).toEqual([]);
  expect(story).not.toHaveProperty("quotes");
  expect(story.phrases.quotes).toEqual([]);
});

test("a sentence drops its own full stop after a question mark, and none inside a quotation", () => {
  expect(render(phrase("node-logged", { node: "n0", text: "is peer?.[0] set?" }))).toBe(
    "n0 logged: is peer?.[0] set?",
  );
});

test("values are printed as EDN, unless the caller formats them", () => {
  expect(render(answersNil)).toBe("n0 returns nil");
  expect(render(answersNil, { formatValue: String })).toBe("n0 returns null");
});

test("text that a node wrote is shown verbatim", () => {
  const line = phrase("detail-output", { stream: "stdout", line: "{stream} $& nil" });
  expect(render(line, { formatValue: String })).toBe("stdout: {stream} $& nil");
});

test("integers beyond 2^53 survive a JSON copy", () => {
  const big = 2n ** 63n - 1n;
  const phrases = [
    phrase("reply-value", { value: historyValue(big) }),
    phrase("step-service-write", {
      node: "n0",
      service: "lin-kv",
      serviceKey: bodyValue("a"),
      key: null,
      value: bodyValue(big),
    }),
  ];
  expect(render(JSON.parse(JSON.stringify(phrases)))).toBe(`${big} n0 writes ${big} to "a"`);
});
