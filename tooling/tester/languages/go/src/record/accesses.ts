/** Parses the state accesses that hooks/state.go records. */
import { isObject, isWrite, nameVariable } from "@gossip-glomers/host/record/accesses";
import { ACCESS_KINDS, type Access, type DraftLine } from "@gossip-glomers/host/record/drafts";

/**
 * Parses one access record.
 *
 * The first field contains the kind of access. For a shared variable, its package, name and struct fields
 * follow. Each further field is a step: an object (`#4096`), a field's address (`@4104`), a key (`.3`), or an
 * unknown key (`?`).
 */
export function parseAccess(
  line: DraftLine,
  [description = "", ...steps]: readonly string[],
): Pick<Access, "kind" | "path"> {
  const [kindName, packageName = "", variable, ...fields] = description.split(" ");
  const kind = ACCESS_KINDS.find((name) => name === kindName) ?? "read";
  // `go` is not a valid package name, so the instrumenter uses it for a variable that is private to a
  // goroutine.
  const scope = packageName === "go" ? `go ${line.thread}` : packageName;
  const path = variable === undefined ? [] : [nameVariable(scope, variable, line)];
  for (const step of [...fields, ...steps]) {
    if (step === "?") return { kind: isWrite({ kind }) ? "change" : "read", path };
    path.push(step.startsWith(".") ? `${path.at(-1)}${step}` : step);
  }
  if (kind === "refer" && isObject(path.at(-1) ?? "")) path.pop();
  return { kind, path };
}

/**
 * Finds the value that `x = f()` replaces, if other lines wrote `x` while `f` ran. No hook fits between the call
 * and the store, because it could change the order of evaluation.
 */
export class ReplacedValues {
  /** The latest write to each variable, object or key, or to a part of it. */
  readonly #writes = new Map<string, Access>();

  /**
   * Corrects the old value that the write's line shows, if another line wrote the same state after it began.
   */
  noteWrite(write: Access): void {
    const { line, path } = write;
    const previous = this.#writes.get(findHolder(write));
    for (const step of path) this.#writes.set(step, write);
    if (previous === undefined || previous.order < line.order || previous.line === line) return;
    const [target] = line.values;
    const [replaced, ...others] = previous.line.values;
    const isWhole = findHolder(previous) === findHolder(write) && others.length === 0;
    line.before = isWhole && target && replaced ? { name: target.name, text: replaced.text } : undefined;
  }
}

/** Returns the variable, field or key that the access writes to. */
function findHolder({ path }: Access): string {
  return path.findLast((step) => !isObject(step)) ?? "";
}
