/** Checks of what is claimed of sets. */
import type { SET_CLAIMS } from "../../src/set-full/claims.ts";
import type { ProofsOf } from "./proof.ts";
import { carriersFrom, carriersTo, hadValue, lastRead, type RawTrace } from "./raw-trace.ts";

const _END = Number.POSITIVE_INFINITY;
const readsWith = (raw: RawTrace, node: string, value: string) =>
  raw.reads.filter((read) => read.node === node && read.values.some((one) => asEdn(one) === value));
const asEdn = (value: unknown): string =>
  Array.isArray(value)
    ? `[${value.map(asEdn).join(" ")}]`
    : typeof value === "string"
      ? JSON.stringify(value)
      : String(value);
const adds = (raw: RawTrace) =>
  raw.events.flatMap((event) =>
    event.kind === "op" && /^(add|broadcast)$/.test(event.op.f) ? event.op : [],
  );

export const SET_PROOFS: ProofsOf<typeof SET_CLAIMS> = {
  "shows-a-text": ({ node, value }, raw) =>
    lastRead(raw, node)?.values.includes(String(value)) === true &&
    !lastRead(raw, node)?.values.includes(value) &&
    adds(raw).some((op) => op.value === value),
  "shows-as-one": ({ node, value }, raw) =>
    lastRead(raw, node)?.values.some((one) => Array.isArray(one) && asEdn(one) === value.edn) === true,
  "asked-by-number": (claim, raw) => {
    const { from, to, type, field, number, meaning, value } = claim;
    const message = raw.message(claim, 0);
    const known = [...new Set(carriersTo(raw, from, message.sent).flatMap(({ values }) => values))];
    const told = carriersFrom(raw, to, from).flatMap(({ values, arrivals }) =>
      arrivals.filter((place) => place < message.sent).flatMap(() => values),
    );
    const right = {
      greatest: Math.max(...known),
      count: known.length,
      newest: known.at(-1),
      received: told.length,
    }[meaning];
    return (
      [message.src, message.dest, message.body.type].join() === [from, to, type].join() &&
      message.body[field] === number &&
      number === right &&
      hadValue(raw, to, value, message.arrived) &&
      !known.includes(value)
    );
  },
  "more-values-missing": ({ others }, raw) => {
    const values = new Set(adds(raw).map(({ value }) => value));
    const isMissing = (value: unknown) =>
      raw.nodes.some((node) => lastRead(raw, node)?.values.includes(value) === false);
    return others > 0 && [...values].filter(isMissing).length > others;
  },
  "missing-in-a-history": ({ value, isAcknowledged }, raw) =>
    adds(raw).some((op) => String(op.value) === value && op.type === "ok") === isAcknowledged,
  "read-too-late": ({ value, given, until }, raw) =>
    adds(raw).some((op) => String(op.value) === value && op.time === given) && until > given,
  "shown-wrongly": ({ node, value: { edn: value }, oddity }, raw) => {
    const read = readsWith(raw, node, value)[0];
    const all = adds(raw).filter((op) => asEdn(op.value) === value);
    const isGivenBefore = raw.events
      .slice(0, read?.answered ?? 0)
      .some(
        (event) =>
          event.kind === "op" && /^(add|broadcast)$/.test(event.op.f) && asEdn(event.op.value) === value,
      );
    return (
      read !== undefined &&
      {
        "duplicate-in-read": read.values.filter((one) => asEdn(one) === value).length > 1,
        "value-nobody-sent": all.length === 0,
        "read-before-sent": all.length > 0 && !isGivenBefore,
        "failed-but-read": all.some(({ type }) => type === "fail"),
      }[oddity]
    );
  },
};
