/** Follows a value through a run: which messages carried it, and when each node received it. */
import type { ValueRoutes } from "@gossip-glomers/diagnostics";
import {
  ENVELOPE_FIELDS,
  type ExactJson,
  type ExactRecord,
  involvesClient,
  isExactList,
  isExactRecord,
  type Nanoseconds,
  type Run,
  type SendEvent,
} from "@gossip-glomers/trace";

export interface FollowedValue {
  /** `12`, or `key:value`. */
  readonly query: string;
  readonly messageIds: ReadonlySet<number>;
  /** When each node received the value. Known only for broadcast and set workloads. */
  readonly receivedAt: ReadonlyMap<string, Nanoseconds>;
}

/**
 * Returns null for an empty query.
 *
 * @param routes - the routes of a broadcast or set workload. If null, message bodies are searched instead.
 */
export function followValue(run: Run, routes: ValueRoutes | null, input: string): FollowedValue | null {
  const query = input.trim();
  if (query === "") return null;
  const value = Number(query);
  if (routes?.values.includes(value)) {
    return {
      query,
      messageIds: new Set(routes.messagesWith(value).map(({ id }) => id)),
      receivedAt: new Map(routes.arrivalsOf(value).map(({ node, at }) => [node, at])),
    };
  }
  const messageIds = new Set<number>();
  for (const message of run.messages.values()) {
    if (!involvesClient(message) && matchesQuery(message.body, query)) messageIds.add(message.id);
  }
  return { query, messageIds, receivedAt: new Map() };
}

/** Returns the query to follow when a message is clicked: its newest value, or its key and first value. */
export function suggestQuery(message: SendEvent, routes: ValueRoutes | null): string | null {
  if (routes !== null) return routes.carriedBy(message).at(-1)?.toString() ?? null;
  const { body } = message;
  if (!isExactRecord(body) || !isScalar(body.key)) return null;
  const field = listPayload(body).find(([name, value]) => name !== "key" && isScalar(value));
  return field === undefined ? null : `${body.key}:${field[1]}`;
}

function matchesQuery(body: ExactJson, query: string): boolean {
  const colon = query.indexOf(":");
  if (colon < 0) return contains(body, query);
  return containsPair(body, query.slice(0, colon), query.slice(colon + 1));
}

/** Whether a text occurs anywhere in the JSON, as a value or as the name of a field. */
function contains(json: ExactJson, text: string): boolean {
  if (isExactList(json)) return json.some((item) => contains(item, text));
  if (!isExactRecord(json)) return String(json) === text;
  return listPayload(json).some(([name, value]) => name === text || contains(value, text));
}

/** Whether a key and a value occur together: `["w", 9, 6]`, `{"key": "9", "msg": 6}` or `{"9": [[0, 6]]}`. */
function containsPair(json: ExactJson, key: string, value: string): boolean {
  const fields = isExactRecord(json) ? listPayload(json) : [];
  if (fields.some(([name, child]) => name === key && contains(child, value))) return true;
  const children = isExactList(json) ? json : fields.map(([, child]) => child);
  const scalars = children.filter(isScalar).map(String);
  // One scalar cannot be both, or every message about key 9 would contain 9:9.
  if (scalars.includes(key) && scalars.toSpliced(scalars.indexOf(key), 1).includes(value)) return true;
  return children.some((child) => containsPair(child, key, value));
}

function listPayload(record: ExactRecord): readonly (readonly [name: string, value: ExactJson])[] {
  return Object.keys(record)
    .filter((name) => !ENVELOPE_FIELDS.includes(name))
    .map((name) => [name, record[name] ?? null]);
}

function isScalar(json: ExactJson | undefined): boolean {
  return json !== undefined && json !== null && !isExactList(json) && !isExactRecord(json);
}
