/** Keys and messages of a log as text. */
import { abbreviate, datumOf, type Identity } from "@gossip-glomers/checkers";
import { historyValue, type Operand } from "../wording/phrase.ts";

/** So much of a key or a message fits into a sentence. */
const LONGEST = 20;

/** A key or a message as stories name it: a key that is a text has no quotation marks. */
export function shown(identity: Identity | undefined): string {
  const datum = datumOf(identity);
  return typeof datum === "string" && datum.length < LONGEST ? datum : abbreviate(datum, LONGEST);
}

/** A message as a param. Anything but a string or a number is left for the renderer to print. */
export function messageParam(identity: Identity | undefined): Operand {
  const datum = datumOf(identity);
  return typeof datum === "string" || typeof datum === "number" ? shown(identity) : historyValue(datum);
}
