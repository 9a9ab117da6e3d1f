/** Tests the wording of phrases that only full runs produce. No other quick test covers them. */
import { expect, test } from "vitest";
import { bodyValue, type Phrase, phrase } from "./phrase.ts";
import { render } from "./render.ts";

const OVERWRITE = { node: "n1", service: "lin-kv", value: bodyValue(4), lost: bodyValue(6), by: "n0" };
const ABSENT = {
  nodes: ["n0", "n1"],
  nodeCount: 2,
  value: "7",
  absence: "never-read",
  isAcknowledged: true,
} as const;

test.each<[Phrase, string]>([
  [
    phrase("passes-without-faults", { faults: ["loss"] }),
    "The same run passes without message loss outside partitions.",
  ],
  [phrase("faults-unofficial", { faults: ["kill", "pause"] }), "No official challenge has kills or pauses."],
  [
    phrase("error-uncaught", { nodes: ["n1"], count: 2, text: "oops", frame: null }),
    'n1 threw 2 errors like "oops".',
  ],
  [phrase("fails-without-faults"), "The run also fails in a healthy cluster."],
  [
    phrase("detail-elle-names", { names: ["G1b", "G0-realtime", "lost-update"] }),
    "Elle's names: intermediate read (G1b), write cycle (G0-realtime), lost-update",
  ],
  [
    phrase("reply-unrequested", { node: "n0", client: "c1", type: "" }),
    "n0 sent c1 a message without a type, but c1 had not requested it.",
  ],
  [phrase("stored-verdict"), "The verdict and the explanation are the stored ones."],
  [
    phrase("stored-verdict-without-findings"),
    "The verdict is the stored one, and findings.json is missing or malformed.",
  ],
  [
    phrase("maelstrom-crashed-on-init", { node: "n0" }),
    "Maelstrom crashed before it reached a verdict, because n0 did not reply to init within 10 s.",
  ],

  [
    phrase("final-request-unanswered", { node: "n0", type: "echo" }),
    "n0 did not complete an echo request in the final phase, although the cluster was healthy.",
  ],
  [phrase("value-missing", ABSENT), "Value 7 was acknowledged, but no read ever returned it."],
  [
    phrase("stale-service-read", { ...OVERWRITE, service: "seq-kv", time: 2e9, isMissing: true }),
    `Stale read: seq-kv returned "key does not exist" to n1, although n0 had stored 6 there 2.0 s before.`,
  ],
])("%j has its sentence", (worded, text) => {
  expect(render(worded)).toBe(text);
});
