/**
 * The order in which a node receives the keys of an object (MAELSTROM.md 4.4).
 *
 * Maelstrom parses each message into Clojure maps, and prints it again. A map keeps up to eight keys in
 * insertion order. A larger map is a hash array mapped trie (Bagwell, "Ideal Hash Trees", 2001), which lists
 * its keys by their hashes. The fields of a body are keywords and all deeper keys are strings, and the two
 * hash differently.
 *
 * A JavaScript object always lists its integer keys in ascending order, so a stored body cannot hold this
 * order. received-message.ts applies it when a message is delivered or shown.
 */

/** The Clojure type of an object's keys. */
export type KeyType = "keyword" | "string";

/** The size limit of Clojure's `PersistentArrayMap`. */
const MAX_INSERTION_ORDER_KEYS = 8;

export function isReordered(keys: readonly string[]): boolean {
  return keys.length > MAX_INSERTION_ORDER_KEYS;
}

interface KnownOrder {
  readonly type: KeyType;
  readonly keys: readonly string[];
  readonly ordered: readonly string[];
}

const CACHE_SLOTS = 64;

/**
 * Recent results, by key count modulo `CACHE_SLOTS`. A node typically sends the same keys to each peer, and
 * again in each round.
 */
const knownOrders = new Map<number, KnownOrder>();

/** Returns keys in Maelstrom's order. Keys with equal hashes keep their order. */
export function orderKeys(keys: readonly string[], type: KeyType): readonly string[] {
  if (!isReordered(keys)) return keys;
  const slot = keys.length % CACHE_SLOTS;
  const known = knownOrders.get(slot);
  if (known?.type === type && areSameKeys(known.keys, keys)) return known.ordered;
  const ordered = sortByHash(keys, type === "keyword" ? hashKeyword : hashString);
  knownOrders.set(slot, { type, keys, ordered });
  return ordered;
}

function areSameKeys(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((key, index) => key === b[index]);
}

/** Marks a slot of the table that holds no key's index. */
const EMPTY = -1;

/**
 * Sorts keys by their position in the trie, in linear time. Positions are uniformly distributed, so each key
 * lands near its final place in a sparse table, and displaces few others (Amble and Knuth, "Ordered hash
 * tables", 1974).
 */
function sortByHash(keys: readonly string[], hash: (key: string) => number): readonly string[] {
  const positions = keys.map((key) => toTriePosition(hash(key)));
  const slotsPerPosition = (2 * keys.length) / 2 ** 32;
  // The last third of the table takes the keys that overflow.
  const table = new Array<number>(3 * keys.length).fill(EMPTY);
  for (let index = 0; index < keys.length; index++) {
    const position = positions[index] ?? 0;
    let slot = Math.floor(position * slotsPerPosition);
    // Skip the keys that sort first.
    while (table[slot] !== EMPTY && (positions[table[slot] ?? 0] ?? 0) <= position) slot += 1;
    // Insert the key, and shift the following keys right, up to the next empty slot.
    for (let moved = index; moved !== EMPTY; slot++) {
      const displaced = table[slot] ?? EMPTY;
      table[slot] = moved;
      moved = displaced;
    }
  }
  const ordered: string[] = [];
  for (const index of table) {
    if (index !== EMPTY) ordered.push(keys[index] ?? "");
  }
  return ordered;
}

/** The trie branches on five bits of a hash at a time, lowest first. The last level has the remaining two. */
function toTriePosition(hash: number): number {
  let position = 0;
  for (let shift = 0; shift < 30; shift += 5) position = (position << 5) | ((hash >>> shift) & 31);
  return ((position << 2) | (hash >>> 30)) >>> 0;
}

/** Clojure's `hash` of a string: the MurmurHash3 of Java's hash code. */
function hashString(text: string): number {
  const code = computeJavaHashCode(text);
  return code === 0 ? 0 : finishMurmur(mixBlock(0, code), 4);
}

const GOLDEN_RATIO = 0x9e3779b9;

/** Clojure's `hash` of a keyword. The text before the first slash is the keyword's namespace. */
function hashKeyword(text: string): number {
  const slash = text === "/" ? -1 : text.indexOf("/");
  const namespaceHash = slash < 0 ? 0 : computeJavaHashCode(text.slice(0, slash));
  const nameHash = hashCodeUnits(text.slice(slash + 1));
  const symbolHash = nameHash ^ (namespaceHash + GOLDEN_RATIO + (nameHash << 6) + (nameHash >> 2));
  return (symbolHash + GOLDEN_RATIO) | 0;
}

function computeJavaHashCode(text: string): number {
  let code = 0;
  for (let index = 0; index < text.length; index++) code = (Math.imul(code, 31) + text.charCodeAt(index)) | 0;
  return code;
}

/** The 32-bit MurmurHash3 of a text's UTF-16 code units, with seed 0. */
function hashCodeUnits(text: string): number {
  let hash = 0;
  for (let index = 1; index < text.length; index += 2) {
    hash = mixBlock(hash, text.charCodeAt(index - 1) | (text.charCodeAt(index) << 16));
  }
  if (text.length % 2 === 1) hash ^= scrambleBlock(text.charCodeAt(text.length - 1));
  return finishMurmur(hash, 2 * text.length);
}

function scrambleBlock(block: number): number {
  return Math.imul(rotateLeft(Math.imul(block, 0xcc9e2d51), 15), 0x1b873593);
}

function mixBlock(hash: number, block: number): number {
  return (Math.imul(rotateLeft(hash ^ scrambleBlock(block), 13), 5) + 0xe6546b64) | 0;
}

function finishMurmur(blocksHash: number, byteCount: number): number {
  let hash = blocksHash ^ byteCount;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}

function rotateLeft(bits: number, count: number): number {
  return (bits << count) | (bits >>> (32 - count));
}
