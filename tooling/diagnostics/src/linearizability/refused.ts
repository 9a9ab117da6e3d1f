/** Changes that a node refused, though another node or a service had made them for it. */

import { bodyField, isSameDatum, perRun, type Run } from "@gossip-glomers/checkers";
import {
  type ExactJson,
  isClient,
  isExactList,
  isExactRecord,
  type SendEvent,
} from "@gossip-glomers/history";
import { type FieldPath, FieldPaths } from "../evidence/field-paths.ts";
import { isBetweenNodes, isService, Journal } from "../evidence/journal.ts";
import { containsError, fingerprintMessage } from "../evidence/message-body.ts";
import { namesKey, parseEmbeddedJson } from "../evidence/service-calls.ts";
import { type Deed, deedsIn, held } from "./deeds.ts";

/** Errors that say what was found: the key is missing or there, or its value is another one. */
export const FOUND_OTHERWISE: readonly number[] = [20, 21, 22];

interface Exchange {
  readonly request: SendEvent;
  readonly reply: SendEvent;
}

export interface RefusedYetDone {
  readonly deed: Deed;
  readonly done: Exchange;
  /** The same request, sent once more and refused. */
  readonly refused: Exchange | undefined;
  readonly code: number;
}

/** What the node had asked for, and the answer that proves that it was done; null if nothing does. */
export function refusedYetDone(run: Run, deed: Deed): RefusedYetDone | null {
  const { request: asked, reply: refusal, f, outcome } = deed;
  if (outcome !== "fail" || f === "read" || asked === undefined || refusal === undefined) return null;
  const journal = Journal.of(run);
  const code = Number(bodyField(refusal, "code"));
  const exchanges = journal
    .sentBetween(asked.dest, journal.arrivalPosition(asked), journal.sendPosition(refusal))
    .filter(({ dest }) => !isClient(dest) && dest !== asked.dest)
    // The numbers of a ballot may be those of the change by chance.
    .filter((message) => asksFor(message, deed) && (isService(message.dest) || mayTell(run)(message, deed)))
    .flatMap((request) => {
      const reply = journal.replyTo(request);
      return reply === undefined ? [] : [{ request, reply, isRefused: containsError(reply.body) }];
    });
  const done = exchanges.find(({ request, isRefused }) => !isRefused && !isForAnother(run, deed, request));
  if (done === undefined) return null;
  // Who is asked again finds its own first change, and refuses. Or it refuses first, and does it when the value is there.
  const refused = exchanges.find(
    ({ request, isRefused }) => isRefused && fingerprintMessage(request) === fingerprintMessage(done.request),
  );
  // What a service did is certain; what another node means by its answer is not.
  const isSure = refused !== undefined || isService(done.request.dest) || !FOUND_OTHERWISE.includes(code);
  return isSure ? { deed, done, refused, code } : null;
}

/** Whether the same node was then at work on the same change for another client, too. */
function isForAnother(run: Run, { key, wish, end, request: asked }: Deed, message: SendEvent): boolean {
  const journal = Journal.of(run);
  const at = journal.sendPosition(message);
  return deedsIn(run).some(
    (other) =>
      other.f !== "read" &&
      other.end !== end &&
      isSameDatum(other.wish, wish) &&
      isSameDatum(other.key, key) &&
      (other.request?.dest === asked?.dest || other.node === asked?.dest) &&
      other.invokedAt < at &&
      (other.reply === undefined || journal.sendPosition(other.reply) > at),
  );
}

/** Whether a message may ask for the same change. To write 0 to key 0 takes two of them. */
export function asksFor(message: SendEvent, { key, wish }: Pick<Deed, "key" | "wish">): boolean {
  if (isService(message.dest)) {
    const stored =
      bodyField(message, "type") === "cas" ? bodyField(message, "to") : bodyField(message, "value");
    const isThere = isExactRecord(stored) || namesKey(key, String(bodyField(message, "key")));
    return stored !== undefined && isThere && isSameDatum(held(stored, key), wish);
  }
  const parts = partsOf(message.body);
  const count = (part: string): number => parts.filter((one) => one === part).length;
  const isSame = String(key) === String(wish);
  return (
    bodyField(message, "type") !== "read" && count(String(key)) > Number(isSame) && count(String(wish)) > 0
  );
}

/**
 * Whether a message between nodes may tell of a change, by where its numbers stand: `{"key":1,"value":0,"version":2}` has the 0 of key 1,
 * not the 2. Where there is something else, there is one day what no client ever gave to that key.
 */
export const mayTell: (run: Run) => (message: SendEvent, change: Pick<Deed, "key" | "wish">) => boolean =
  perRun((run) => {
    const given = new Set(deedsIn(run).map(({ key, wish }) => `${key} ${wish}`));
    const places = new FieldPaths(true);
    const others = new Set<FieldPath>();
    for (const message of run.messages.values())
      if (isBetweenNodes(message))
        places.visitNumbers(message, (value, place, key) => {
          if (!given.has(`${key} ${value}`)) others.add(place);
        });
    return (message, { key: wanted, wish }) => {
      let isTold = false;
      places.visitNumbers(message, (value, place, key) => {
        isTold ||= !others.has(place) && key === String(wanted) && value === wish;
      });
      return isTold;
    };
  });

/** All that is in a message, with the names of fields; of a name like `reg-9` only the number. */
function partsOf(packed: ExactJson | undefined): readonly string[] {
  const part = parseEmbeddedJson(packed);
  if (isExactList(part)) return part.flatMap(partsOf);
  if (isExactRecord(part)) return Object.entries(part).flatMap(([name, item]) => [name, ...partsOf(item)]);
  return [typeof part === "string" ? (/\d+$/.exec(part)?.[0] ?? part) : String(part)];
}
