/** Names for the places of a message, which have none. */
import { isExactRecord, type SendEvent } from "@gossip-glomers/history";
import type { FieldPath, FieldPaths } from "../src/evidence/field-paths.ts";

/** Each place in a message with a number in it, and the field of the body that has it. */
export function nameFieldPaths(places: FieldPaths, message: SendEvent): ReadonlyMap<FieldPath, string> {
  const found = new Map<FieldPath, string>();
  const { type = "", ...fields } = isExactRecord(message.body) ? message.body : {};
  for (const [name, part] of Object.entries(fields))
    places.visitNumbers({ ...message, body: { type, [name]: part ?? null } }, (_, place) =>
      found.set(place, name),
    );
  return found;
}
