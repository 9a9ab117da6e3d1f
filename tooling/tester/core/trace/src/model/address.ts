/** Classifies the addresses in a message's `src` and `dest`. */

export type AddressKind = "client" | "node" | "service";

/** Maelstrom's three key-value stores, and its timestamp oracle. */
export const SERVICES = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"] as const;

const SERVICE_NAMES: ReadonlySet<string> = new Set(SERVICES);

interface Route {
  readonly src: string;
  readonly dest: string;
}

export function classifyAddress(address: string): AddressKind {
  if (isClient(address)) return "client";
  return isService(address) ? "service" : "node";
}

/** Maelstrom treats every address that starts with `c` as a client, even if it belongs to a node. */
export function isClient(address: string): boolean {
  return address.startsWith("c");
}

export function isService(address: string): boolean {
  return SERVICE_NAMES.has(address);
}

export function isKvService(address: string): boolean {
  return isService(address) && address !== "lin-tso";
}

export function isNode(address: string): boolean {
  return classifyAddress(address) === "node";
}

/** Whether a text has the form of the names that nodes get by default, such as `n12`. */
export function isDefaultNodeName(text: string): boolean {
  return /^n\d+$/.test(text);
}

/** Whether a client sends or receives the message. Maelstrom counts all others as server messages. */
export function involvesClient({ src, dest }: Route): boolean {
  return isClient(src) || isClient(dest);
}

export function isBetweenNodes({ src, dest }: Route): boolean {
  return isNode(src) && isNode(dest);
}

/** Like `isBetweenNodes`, but excludes a node's messages to itself, because they carry no new information. */
export function isFromPeer(route: Route): boolean {
  return isBetweenNodes(route) && route.src !== route.dest;
}
