/** Scripts match on the id of a headline and read its params, so neither may change. */
import { historyOf, withError } from "@gossip-glomers/checkers/testing";
import { runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { checkLinearizableByKey } from "../checkers-with-findings.ts";

const WRITE_1 = "0 invoke write [7 1]; 0 ok write [7 1]";
const WRITE_2 = "0 invoke write [7 2]; 0 ok write [7 2]";
const read = (value: string): string => `1 invoke read [7 nil]; 1 ok read [7 ${value}]`;
const cas = (type: string, change: string): string =>
  `2 invoke cas [7 [${change}]]; 2 ${type} cas [7 [${change}]]`;

test.each([
  [
    "register-stale-result",
    [WRITE_1, WRITE_2, read("1")],
    {
      operation: { node: "process 1", f: "read", found: "1", written: null },
      earlier: { f: "write", found: null, written: "2" },
    },
  ],
  [
    "register-double-cas",
    [WRITE_1, cas("ok", "1 2"), cas("ok", "1 3")],
    { from: "1", firstTo: "2", secondTo: "3" },
  ],
  [
    "register-value-never-written",
    [WRITE_1, read("9")],
    { operation: { found: "9" }, hasFailedUpdate: false },
  ],
  [
    "register-results-conflict",
    [WRITE_1, "3 invoke write [7 2]", read("2"), "4 invoke write [7 3]", read("3"), read("2")],
    { count: 3 },
  ],
  ["register-key-reported-missing", [WRITE_1, read("nil")], { value: "1", isNull: true }],
  ["register-matching-cas-rejected", [WRITE_1, cas("fail", "1 2")], { node: "process 2", value: "1" }],
  [
    "register-reply-fits-no-order",
    [WRITE_1, "3 invoke write [7 2]", cas("fail", "1 3"), read("1")],
    { node: "process 1", f: "read" },
  ],
])("%s heads the conflict of %j", (id, calls, params) => {
  const history = withError(historyOf(calls.join(";").replaceAll(";", "\n")), "precondition-failed");
  const [finding] = checkLinearizableByKey(runOfHistory(history)).findings;
  expect(finding?.story.phrases.headline).toMatchObject({ id, params: { key: "7", ...params } });
});
