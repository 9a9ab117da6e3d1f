import { isExactRecord, type SendEvent } from "@gossip-glomers/trace";
import type { FieldPath, FieldPaths } from "../src/evidence/field-paths.ts";

/**
 * Field paths have no names, so this names each path after its top-level field. Covers only paths that hold a
 * number.
 */
export function nameFieldPaths(paths: FieldPaths, message: SendEvent): ReadonlyMap<FieldPath, string> {
  const found = new Map<FieldPath, string>();
  const { type = "", ...fields } = isExactRecord(message.body) ? message.body : {};
  for (const [name, part] of Object.entries(fields))
    paths.visitNumbers({ ...message, body: { type, [name]: part ?? null } }, (_, path) =>
      found.set(path, name),
    );
  return found;
}
