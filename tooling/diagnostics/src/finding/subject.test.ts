import { runOfEvents } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { phrase } from "../wording/phrase.ts";
import { findSubject } from "./subject.ts";

test("the subject of a failure about a record has the request that sent that record", () => {
  const run = new RunBuilder();
  run.call("n0", { type: "send", key: "1", msg: 3 });
  run.call("n0", { type: "send", key: "2", msg: 4 });
  const { request } = run.call("n1", { type: "send", key: "1", msg: 4 });
  const headline = phrase("record-moved", {
    key: "1",
    value: "4",
    node: "n0",
    sentOffset: 0,
    polledOffset: 1,
  });
  expect(findSubject(runOfEvents(run.events), headline, [])).toMatchObject({ key: "1", write: request });
});
