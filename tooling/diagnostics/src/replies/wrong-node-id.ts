/**
 * Warns of a node that does not use the `node_id` that `init` gave it.
 *
 *     c1 → n1   init      node_id "n1"
 *     n0 → c1   init_ok                  (written by n1)
 *
 * Clients accept a reply from any `src`, because one node may reply for another. Only `init` is always
 * answered by its receiver, so only there does a different `src` prove the mistake.
 */
import { type Run, type SendEvent, typeOf } from "@gossip-glomers/history";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { phrase } from "../wording/phrase.ts";

export function explainWrongNodeIds(run: Run): readonly Finding[] {
  const setupMessages = listSetupMessages(run);
  const cases: FindingCase[] = [];
  for (const init of setupMessages) {
    if (typeOf(init) !== "init") continue;
    const reply = setupMessages.find(({ dest }) => dest === init.src);
    if (reply !== undefined && reply.src !== init.dest) cases.push(buildWrongIdCase(init, reply));
  }
  return buildFindings(run, "wrong-name", "warning", cases);
}

/** The messages before the first operation. */
function listSetupMessages({ events }: Run): readonly SendEvent[] {
  const end = events.findIndex(({ kind }) => kind === "op");
  return end < 0 ? [] : events.slice(0, end).filter((event) => event.kind === "send");
}

function buildWrongIdCase(init: SendEvent, reply: SendEvent): FindingCase {
  const node = init.dest;
  const messages = [init.id, reply.id];
  return buildCase({
    headline: { kind: "init-reply-has-wrong-src", node, src: reply.src, messages },
    advice: phrase("advice-name-is-node-id"),
    steps: [],
    at: reply.at,
    node,
    messages,
  });
}
