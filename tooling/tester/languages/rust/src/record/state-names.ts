/**
 * Infers which state a line of Rust reads and writes. Debug information does not record this, so we inspect
 * the line's tokens. The result only affects which executions a report lists.
 */
import type { Statement } from "@gossip-glomers/host/record/drafts";
import { isOneOf, parseTokenTrees, type TokenTree } from "./token-trees.ts";

/** Methods that mutate a collection or an atomic, or borrow part of it mutably. */
const MUTATOR =
  /^(append|clear|drain|entry|extend\w*|fetch_\w+|\w+_mut|insert|pop\w*|push\w*|remove|retain|split_off|store|truncate)$/;

const ASSIGNMENTS = ["=", "+=", "-=", "*=", "/=", "|=", "&="];
const KEYWORD =
  /^(as|await|break|continue|else|false|for|if|in|let|loop|match|move|mut|return|self|true|while)$/;

type StateNames = Pick<Statement, "reads" | "writes" | "declares">;

export function findStateNames(line: string): StateNames {
  const reads = new Set<string>();
  const writes = new Set<string>();
  const bound = new Set<string>();

  function visit(trees: readonly TokenTree[], startsInPattern: boolean): void {
    let isInPattern = startsInPattern;
    /** The last variable or field, such as `.seen` in `self.seen.lock().unwrap()`. */
    let target: string | undefined;
    for (const [index, tree] of trees.entries()) {
      const isMember = isOneOf(trees[index - 1], ".");
      const isVariable = tree.kind === "name" && !isOneOf(trees[index + 1], "(", "!", "::");
      if (tree.kind === "group") {
        visit(tree.trees, isInPattern);
      } else if (isOneOf(tree, "let", "for")) {
        isInPattern = true;
      } else if (isInPattern && isOneOf(tree, "=", "in")) {
        isInPattern = false;
      } else if (isVariable && !KEYWORD.test(tree.text)) {
        target = isMember ? `.${tree.text}` : tree.text;
        (isInPattern ? bound : reads).add(target);
      } else if (isOneOf(tree, ...ASSIGNMENTS) || (isMember && MUTATOR.test(tree.text))) {
        if (target !== undefined) writes.add(target);
      }
    }
    // Treat `let mut guard = state.lock()` as a write to `state`, because later lines modify `state` through
    // `guard`.
    const takesGuard = isOneOf(trees[1], "mut") && trees.some((tree) => isOneOf(tree, "lock", "write"));
    if (takesGuard && target !== undefined) writes.add(target);
  }

  visit(parseTokenTrees(line.replace(/^[\s)\]}]+/, "")), false);
  // `let seen = seen.lock()` does not count as a declaration, because `seen` still refers to the shared
  // state.
  const declares = [...bound].filter((name) => !reads.has(name));
  return { reads: [...reads], writes: [...writes], declares };
}
