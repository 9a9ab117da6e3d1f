/**
 * Finds the line that has sent a message: the innermost of the author's calls, on the stack of the write, that is given a
 * value which its own function has built with the message's type.
 *
 * A helper only passes its parameter on, so it is skipped, whatever its name. Neither a writer's loop nor a loop that
 * writes what handlers return builds a message, and the code that did is not on the stack. Such a message has no line.
 *
 * The template's library builds messages for its caller, as in `kv.cas(..)`. Their line is that of the author's call.
 */
import { getOrAdd, type SourceFile, type SourceLocation } from "@gossip-glomers/history";
import type { Place, Stack } from "./frames.ts";
import { listPassedTypes, normalizeType } from "./passed-types.ts";
import { parseTokenTrees, type TokenTree } from "./token-trees.ts";

const MESSAGE_TYPE = /"type": ?"([^"\\]+)"/g;

/** A struct or a variant with another name on the wire, as in `#[serde(rename = "read_ok")] struct ReadReply`. */
const RENAMED = /\brename *= *"([^"]+)".*\]\s*(?:#\[.*\]\s*)*(?:pub\S* +)?(?:struct +)?([A-Z]\w*)/g;

/** Reads the author's files for all processes of a program. */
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

  /** Returns the normalized types of message that the call may be given. */
  listTypes(place: Place): ReadonlySet<string> {
    return getOrAdd(this.#types, place, () => {
      const trees = getOrAdd(this.#trees, place.file, () => parseTokenTrees(place.file.text));
      const passed = listPassedTypes(trees, place.offset);
      const renamed = this.#renames.filter(({ name }) => passed.has(name)).map(({ type }) => type);
      return new Set([...passed, ...renamed]);
    });
  }
}

/** There is one for each process, so that a line depends only on the run. */
export class Senders {
  readonly #reader: SourceReader;
  /** The one type of message that has been written within each call, or null if there were several. */
  readonly #writtenTypes = new Map<Place, string | null>();

  constructor(reader: SourceReader) {
    this.#reader = reader;
  }

  /** @param text - a write to stdout */
  find(text: string, stack: Stack): SourceLocation | undefined {
    const [match, ...others] = text.matchAll(MESSAGE_TYPE);
    // Of several messages in one write, the stack explains at most the last.
    if (match?.[1] === undefined || others.length > 0 || text.trimEnd().includes("\n")) return undefined;
    const type = normalizeType(match[1]);
    const places = stack.flatMap(({ place }) => place ?? []);
    for (const place of places) {
      if (getOrAdd(this.#writtenTypes, place, () => type) !== type) this.#writtenTypes.set(place, null);
    }
    // `run(Broadcast { .. })` seems to be given a `broadcast`, but all other messages are written within it, too.
    const unshared = places.filter((place) => this.#writtenTypes.get(place) === type);
    const builder = unshared.find((place) => this.#reader.listTypes(place).has(type));
    if (builder === undefined) return undefined;
    const sender = places.slice(places.indexOf(builder)).find(({ isInLibrary }) => !isInLibrary);
    return sender && { file: sender.source.file, line: sender.source.line };
  }
}
