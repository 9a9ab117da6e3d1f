/**
 * Parses function names in a backtrace. They depend on the mangling scheme: `v0`, the default since Rust
 * 1.97, adds a hash to each crate and includes generic arguments.
 */

const CRATE_HASH = /\[[\da-f]+\]/g;

/** `->` is one token, so that it is not mistaken for a closing bracket. */
const TOKEN = /->|::<|[<>]|\w+|./g;

/**
 * Removes crate hashes and generic arguments. The types in those arguments are irrelevant to the call. For
 * example, `<std[1f]::sync::Mutex<u64>>::lock` becomes `<std::sync::Mutex>::lock`.
 */
export function simplifyName(name: string): string {
  let path = "";
  let depth = 0;
  for (const [token] of name.replace(CRATE_HASH, "").matchAll(TOKEN)) {
    // After a name, `<` opens generic arguments. Elsewhere it opens a qualified path, such as `<T as Trait>`.
    const opensArguments = token === "::<" || (token === "<" && (depth > 0 || /\w$/.test(path)));
    if (opensArguments) depth += 1;
    else if (depth === 0) path += token;
    else if (token === ">") depth -= 1;
  }
  return path;
}
