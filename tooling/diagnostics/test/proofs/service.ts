/** Service. */
import { readExactJson, type TraceEvent } from "@gossip-glomers/history";
import type { SERVICE_CLAIMS } from "../../src/causes/service-claims.ts";
import type { BodyValue } from "../../src/wording/phrase.ts";
import type { ProofsOf } from "./proofs.ts";
import { containsNumber, isClient, type RawMessage, type RawTrace, toJson } from "./raw-trace.ts";

/** What a service had under the key of a request just before that arrived, and who had stored it. */
function before(raw: RawTrace, request: RawMessage): RawMessage | undefined {
  return raw.messages
    .filter(
      (one) =>
        one.dest === request.dest &&
        /^(write|cas)$/.test(one.body.type) &&
        toJson(one.body.key) === toJson(request.body.key) &&
        one.arrived < request.arrived &&
        /_ok$/.test(raw.replyTo(one)?.body.type),
    )
    .sort((one, other) => one.arrived - other.arrived)
    .at(-1);
}
const stored = ({ body }: RawMessage): unknown => (body.type === "cas" ? body.to : body.value);
const isSame = (one: unknown, other: unknown): boolean => toJson(one ?? null) === toJson(other ?? null);
/** The last value that a service had told a node before a request; undefined if none. */
const lastSeen = (raw: RawTrace, { src, dest, sent, body }: RawMessage): RawMessage | undefined =>
  raw.messages
    .filter(
      (one) =>
        one.src === src && one.dest === dest && one.body.type === "read" && isSame(one.body.key, body.key),
    )
    .flatMap((one) => raw.replyTo(one) ?? [])
    .filter((reply) => reply.arrived < sent)
    .sort((one, other) => one.arrived - other.arrived)
    .at(-1);
/** Whether a service had told a node a value before a request, be it in the second answer to a request that was delivered twice. */
const hadRead = (raw: RawTrace, { src, dest, sent }: RawMessage, value: unknown, until: number): boolean =>
  raw.messages.some(
    (one) =>
      one.src === dest &&
      one.dest === src &&
      // Where there is no such key, a service has nothing to read.
      (one.body.type === "read_ok" || one.body.code === 20) &&
      one.arrived < sent &&
      one.sent < until &&
      isSame(one.body.value, value),
  );

const parsed = ({ json }: BodyValue): unknown => readExactJson(json);

export const SERVICE_PROOFS: ProofsOf<typeof SERVICE_CLAIMS> = {
  "overwrote-value": (claim, raw) => {
    const change = raw.message(claim, -1);
    const lost = before(raw, change);
    return (
      [change.src, change.dest, lost?.src].join() === [claim.node, claim.service, claim.by].join() &&
      isSame(stored(change), parsed(claim.value)) &&
      lost !== undefined &&
      isSame(stored(lost), parsed(claim.lost)) &&
      (lastSeen(raw, change) === undefined) === claim.isBlind
    );
  },
  "failed-cas-not-retried": ({ service, count, size, number }, raw) => {
    const answers = raw.messages.flatMap((one) =>
      one.body.type === "cas" && one.dest === service ? (raw.replyTo(one) ?? []) : [],
    );
    const updates = raw.messages.filter(
      (one) =>
        isClient(one.src) &&
        (one.body.type === "add" || /"(w|append)"/.test(JSON.stringify(one.body.txn ?? []))) &&
        raw.replyTo(one)?.body.type === `${one.body.type}_ok`,
    );
    return (
      answers.length === size &&
      answers.filter(({ body }) => body.type === "error").length === count &&
      updates.length === number
    );
  },
  "read-without-service-call": ({ node, service, at }, raw) =>
    raw.messages.some((read) => {
      const answered =
        read.dest === node && /^(read|txn)$/.test(read.body.type) ? raw.replyTo(read)?.sent : undefined;
      if (answered === undefined) return false;
      const own = raw.messages.filter(
        ({ src, sent }) => src === node && sent > read.arrived && sent < answered,
      );
      const heard = raw.messages.filter(
        (one) => one.src === service && one.dest === node && one.arrived < answered,
      );
      return (
        own.every(({ dest }) => dest !== service) &&
        Math.max(...heard.map(({ arrived }) => raw.timeAt(arrived))) === at
      );
    }),
  "overwrote-newer-value": (claim, raw) => {
    const change = raw.message(claim, -1);
    const lost = before(raw, change);
    return (
      [change.src, change.dest, lost?.src].join() === [claim.node, claim.service, claim.by].join() &&
      isSame(stored(change), parsed(claim.value)) &&
      lost !== undefined &&
      isSame(stored(lost), parsed(claim.lost)) &&
      // What was there in between was stored after the read.
      hadRead(raw, change, parsed(claim.read), lost.arrived) &&
      !isSame(parsed(claim.read), parsed(claim.lost)) &&
      lost.sent < change.sent
    );
  },
  "writes-reordered": (claim, raw) => {
    const [lost, change] = [raw.message(claim, 0), raw.message(claim, 1)];
    return (
      [change.src, change.dest, lost.src].join() === [claim.node, claim.service, claim.by].join() &&
      isSame(stored(change), parsed(claim.value)) &&
      isSame(stored(lost), parsed(claim.lost)) &&
      lost.arrived < change.arrived &&
      [lost, change].every((one) => /_ok$/.test(raw.replyTo(one)?.body.type)) &&
      change.sent < lost.sent
    );
  },
  "overwrote-after-restart": (claim, raw) => {
    const [lost, change] = [raw.message(claim, 0), raw.message(claim, 1)];
    const isKill = (event: TraceEvent) =>
      event.kind === "op" && event.op.f === "kill" && event.at === claim.at;
    return (
      [lost, change].every(({ src, dest }) => src === claim.node && dest === claim.service) &&
      before(raw, change) === lost &&
      isSame([stored(lost), stored(change)], [parsed(claim.lost), parsed(claim.value)]) &&
      raw.events.slice(lost.sent, change.sent).some(isKill)
    );
  },
  "no-op-cas-succeeded": (claim, raw) => {
    const cas = raw.message(claim, 0);
    const value = parsed(claim.value);
    return (
      cas.src === claim.node &&
      cas.dest === claim.service &&
      isSame([cas.body.type, cas.body.from, cas.body.to], ["cas", value, value]) &&
      raw.replyTo(cas)?.body.type === "cas_ok"
    );
  },

  "stale-service-read": (claim, raw) => {
    const [change, answer] = [raw.message(claim, 0), raw.message(claim, 1)];
    const asked = raw.messages.find(
      ({ src, dest, body }) =>
        src === answer.dest && dest === answer.src && body.msg_id === answer.body.in_reply_to,
    );
    const confirmations = raw.messages.filter(
      ({ src, dest, body }) =>
        src === change.dest && dest === change.src && body.in_reply_to === change.body.msg_id,
    );
    return (
      [answer.src, answer.dest, change.src, change.dest].join() ===
        [claim.service, claim.node, claim.by, claim.service].join() &&
      isSame([asked?.body.type, asked?.body.key], ["read", change.body.key]) &&
      isSame([answer.body.value, stored(change)], [parsed(claim.value), parsed(claim.lost)]) &&
      !isSame(parsed(claim.value), parsed(claim.lost)) &&
      confirmations.some(
        ({ body, sent }) =>
          /_ok$/.test(body.type) &&
          sent < answer.sent &&
          raw.timeAt(answer.sent) - raw.timeAt(sent) === claim.time,
      )
    );
  },
  "acknowledged-failed-update": (claim, raw) => {
    const [request, answer] = [raw.message(claim, 0), raw.message(claim, 1)];
    const found = before(raw, request);
    return (
      [request.src, request.dest, request.body.type].join() ===
        [claim.node, claim.service, claim.type].join() &&
      isSame(stored(request), parsed(claim.value)) &&
      isSame(request.body.from, parsed(claim.from)) &&
      raw.replyTo(request) === answer &&
      answer.body.type === "error" &&
      isSame(found === undefined ? null : stored(found), parsed(claim.found)) &&
      (claim.isAdd || containsNumber(parsed(claim.value), claim.gift)) &&
      raw.events.some(
        (event) =>
          event.kind === "op" &&
          event.op.type === "ok" &&
          (event.op.value === claim.gift ||
            (Array.isArray(event.op.value) && containsNumber(event.op.value, claim.gift))) &&
          event.node === claim.node,
      )
    );
  },
};
