/**
 * Finds the line that sent a message: the innermost user call on the write's stack whose argument was built,
 * in the same function, with the message's type.
 *
 * This skips helpers of any name, since they only forward a parameter. Messages written by a writer loop, or
 * by a loop that writes what handlers return, get no line, because the code that built them is not on the
 * stack.
 *
 * The template library builds messages for its caller, as in `kv.cas(..)`. Those are attributed to the user's
 * call.
 */
import { getOrAdd, type SourceFile, type SourceLocation } from "@gossip-glomers/history";
import type { Place, Stack } from "./frames.ts";
import { listPassedTypes, normalizeType } from "./passed-types.ts";
import { parseTokenTrees, type TokenTree } from "./token-trees.ts";

const MESSAGE_TYPE = /"type": ?"([^"\\]+)"/g;

/** A struct or a variant with another name on the wire, as in `#[serde(rename = "read_ok")] struct ReadReply`. */
const RENAMED = /\brename *= *"([^"]+)".*\]\s*(?:#\[.*\]\s*)*(?:pub\S* +)?(?:struct +)?([A-Z]\w*)/g;

/** Parses the user's files. Shared by all processes of a program. */
export class SourceReader {
  readonly #renames: { readonly name: string; readonly type: string }[] = [];
  readonly #trees = new Map<SourceFile, readonly TokenTree[]>();
  readonly #types = new Map<Place, ReadonlySet<string>>();

  constructor(files: Iterable<SourceFile>) {
    for (const { text } of files) {
      for (const [, type = "", name = ""] of text.matchAll(RENAMED))
        this.#renames.push({ name: normalizeType(name), type: normalizeType(type) });
    }
  }

  /** Returns the normalized message types that may be passed to the call. */
  listTypes(place: Place): ReadonlySet<string> {
    return getOrAdd(this.#types, place, () => {
      const trees = getOrAdd(this.#trees, place.file, () => parseTokenTrees(place.file.text));
      const passed = listPassedTypes(trees, place.offset);
      const renamed = this.#renames.filter(({ name }) => passed.has(name)).map(({ type }) => type);
      return new Set([...passed, ...renamed]);
    });
  }
}

/** One instance per process, so that results do not depend on earlier runs. */
export class Senders {
  readonly #reader: SourceReader;
  /** The message type written under each call site, or null if there were several. */
  readonly #writtenTypes = new Map<Place, string | null>();

  constructor(reader: SourceReader) {
    this.#reader = reader;
  }

  /** @param text - a write to stdout */
  find(text: string, stack: Stack): SourceLocation | undefined {
    const [match, ...others] = text.matchAll(MESSAGE_TYPE);
    // Give up on a write with several messages, because the stack explains only the last at best.
    if (match?.[1] === undefined || others.length > 0 || text.trimEnd().includes("\n")) return undefined;
    const type = normalizeType(match[1]);
    const places = stack.flatMap(({ place }) => place ?? []);
    for (const place of places) {
      if (getOrAdd(this.#writtenTypes, place, () => type) !== type) this.#writtenTypes.set(place, null);
    }
    // Skip call sites that write several types. `run(Broadcast { .. })` looks like it sends a `broadcast`,
    // but encloses every write.
    const unshared = places.filter((place) => this.#writtenTypes.get(place) === type);
    const builder = unshared.find((place) => this.#reader.listTypes(place).has(type));
    if (builder === undefined) return undefined;
    const sender = places.slice(places.indexOf(builder)).find(({ isInLibrary }) => !isInLibrary);
    return sender && { file: sender.source.file, line: sender.source.line };
  }
}
