/**
 * Nodes often embed a client's key in the name of a service key. This file infers which number in the name is
 * the client's key.
 *
 * A node that stores each record by itself uses names such as `entry_8_3`. That may be offset 3 of key 8, or
 * offset 8 of key 3. But the node writes the entry when a client has just sent something to that key:
 *
 *     c1 -> n0        send 15 to key 8
 *     n0 -> lin-kv    write entry_8_3
 *     c1 -> n0        send 16 to key 9
 *     n0 -> lin-kv    write entry_9_0
 *
 * So in names of the *template* `entry_#_#`, the first number is the key.
 */
import {
  bodyField,
  isClient,
  isKvService,
  perRun,
  printExactJson,
  type Run,
  typeOf,
} from "@gossip-glomers/trace";
import { mayStoreKey } from "./service-calls.ts";

/**
 * The minimum number of updates needed to infer the key's position in a template. With fewer, another number
 * in the name, such as an offset, could match a client's key every time by chance.
 */
const MIN_UPDATES = 3;

/**
 * A number counts as the key if it matches in this fraction of updates. We allow some misses, because a slow
 * node may write after its client has switched keys.
 */
const MIN_MATCHING_SHARE = 0.9;

/** A write or cas that a node sent to a service. */
interface Update {
  readonly template: string;
  /** One flag per number in the service key. A flag is true if some client's latest key equals the number. */
  readonly matches: readonly boolean[];
}

/**
 * Whether `serviceKey` may hold data for `clientKey`. Stricter than `mayStoreKey`: if we inferred that 8 is
 * the client's key in `entry_8_3`, then key 3 does not match.
 *
 * @param serviceKey as JSON
 */
export function mayConcernKey(run: Run, serviceKey: string, clientKey: string): boolean {
  const keyIndex = inferKeyIndexes(run).get(toTemplate(serviceKey));
  if (keyIndex === undefined) return mayStoreKey(serviceKey, clientKey);
  return listNumbers(serviceKey)[keyIndex] === clientKey;
}

function listNumbers(serviceKey: string): readonly string[] {
  return serviceKey.match(/\d+/g) ?? [];
}

function toTemplate(serviceKey: string): string {
  return serviceKey.replace(/\d+/g, "#");
}

/**
 * Infers which number in each template is the client's key. For example, `entry_#_#` may map to index 0.
 * Omits ambiguous templates.
 */
const inferKeyIndexes = perRun((run): ReadonlyMap<string, number> => {
  const keyIndexes = new Map<string, number>();
  for (const [template, updates] of Map.groupBy(listUpdates(run), (update) => update.template)) {
    if (updates.length < MIN_UPDATES) continue;
    const followsClients = (index: number) =>
      updates.filter(({ matches }) => matches[index]).length >= MIN_MATCHING_SHARE * updates.length;
    const [keyIndex, ...otherIndexes] = [...(updates[0]?.matches.keys() ?? [])].filter(followsClients);
    if (keyIndex !== undefined && otherIndexes.length === 0) keyIndexes.set(template, keyIndex);
  }
  return keyIndexes;
});

function listUpdates(run: Run): readonly Update[] {
  // The clients of all nodes count, because a node may forward a request to the key's owner.
  const lastKeyByClient = new Map<string, string>();
  const updates: Update[] = [];
  for (const message of run.messages.values()) {
    const key = bodyField(message, "key");
    if (key === undefined) continue;
    const name = printExactJson(key);
    if (isClient(message.src)) lastKeyByClient.set(message.src, typeof key === "string" ? key : name);
    if (!isKvService(message.dest) || typeOf(message) === "read") continue;

    const currentKeys = [...lastKeyByClient.values()];
    const matches = listNumbers(name).map((number) => currentKeys.includes(number));
    updates.push({ template: toTemplate(name), matches });
  }
  return updates;
}
