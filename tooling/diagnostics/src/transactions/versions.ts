/**
 * What those who keep a key were told of it, and when: a node, or a service that nodes keep it at. Logs are such keys, too. At a service
 * each key has a name, or all are in one value.
 */

import { getOrAdd, groupBy, perRun, type Run } from "@gossip-glomers/checkers";
import {
  type Datum,
  type ExactJson,
  isClient,
  isExactList,
  isExactRecord,
  printExactJson,
  type SendEvent,
} from "@gossip-glomers/history";
import { isBetweenNodes, type TracePosition } from "../evidence/journal.ts";
import { listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";
import { ValueFlow } from "../evidence/value-flow.ts";

export interface Version {
  readonly at: TracePosition;
  /** Who put it there. */
  readonly by: string;
  readonly elements: readonly Datum[];
  readonly message: SendEvent;
  /** If it was put into a service. */
  readonly call?: ServiceCall;
}

/** What a value says of where lists are: `"list-17"` for `{"4":"list-17"}` or `[[4,"list-17"]]`, `4 9` for `{"4":9}`. */
export function namesIn({ value }: Pick<ServiceCall, "value">): readonly string[] {
  if (typeof value === "string") return [printExactJson(value)];
  if (isExactList(value))
    return value.filter((one) => typeof one !== "number").flatMap((value) => namesIn({ value }));
  return Object.entries(isExactRecord(value) ? value : {}).flatMap(([key, one]) =>
    typeof one === "number" ? `${key} ${one}` : namesIn({ value: one }),
  );
}

/** How others may name the place of a list: `4@9` may be version 9 of key 4. */
export const namesOf = (place: string): readonly string[] => [place, (place.match(/\d+/g) ?? []).join(" ")];

/** What nodes asked of services, except for what only says where lists are: a version is no element. */
export const dataCalls: (run: Run) => readonly ServiceCall[] = perRun((run) => {
  const places = new Set(listServiceCalls(run).flatMap(({ key }) => namesOf(key)));
  return listServiceCalls(run).filter((call) => !namesIn(call).some((name) => places.has(name)));
});

/** What nodes put under a key of clients, at any service or where a call looked. */
export function versionsAtServices(run: Run, key: Datum, where?: ServiceCall): readonly Version[] {
  const all = getOrAdd(atServices(run), String(key), () => {
    const { journal } = ValueFlow.of(run);
    return dataCalls(run).flatMap((call): readonly Version[] => {
      const { node: by, request: message, reply: answer, type, isOk: isDone } = call;
      const elements = type === "read" || !isDone ? undefined : elementsFor(call, key);
      return elements === undefined
        ? []
        : [{ at: journal.sendPosition(answer), by, elements, message, call }];
    });
  });
  return all.filter(
    ({ call }) => where === undefined || (call?.key === where.key && call.service === where.service),
  );
}

const atServices = perRun((): Map<string, readonly Version[]> => new Map());

/** Whether several nodes put a key into services. */
export const isShared = (run: Run, key: Datum): boolean =>
  new Set(versionsAtServices(run, key).map(({ by }) => by)).size > 1;

/** What a node was told of a key, by its clients and by others. */
export function versionsAtNode(run: Run, key: Datum, node: string): readonly Version[] {
  return getOrAdd(versionsIn(run), node, () => versionsByKey(run, node)).get(String(key)) ?? [];
}

const versionsIn = perRun((): Map<string, ReadonlyMap<string, readonly Version[]>> => new Map());

function versionsByKey(run: Run, node: string): ReadonlyMap<string, readonly Version[]> {
  const versions = new Map<string, Version[]>();
  for (const { message, position: at, values: facts } of ValueFlow.of(run).receiptsAt(node)) {
    if (!(isClient(message.src) || isBetweenNodes(message))) continue;
    for (const [key, ofKey] of groupBy(facts, ({ key = "" }) => key)) {
      const elements = ofKey.map(({ value }) => value);
      getOrAdd(versions, key, (): Version[] => []).push({ at, by: message.src, elements, message });
    }
  }
  return versions;
}

/** What a call read or stored for a key of clients; undefined if it is about another one. */
export function elementsFor(
  { key: place, value }: Pick<ServiceCall, "key" | "value">,
  key: Datum,
): readonly Datum[] | undefined {
  const name = String(key);
  const rows = rowsIn(value);
  if (rows !== undefined) return elementsIn(rows[name]);
  if (isExactList(value) && value.length > 0 && value.every((item) => isExactList(item) && item.length === 2))
    return elementsIn(
      value.flatMap((item) => (isExactList(item) && String(item[0]) === name ? [item[1] ?? null] : [])),
    );
  // Of several numbers, nobody knows which one is the key.
  return /^\D*(\d+)\D*$/.exec(place)?.[1] === name ? elementsIn(value) : undefined;
}

/** All keys of clients in one value. They may stand beside a version: `{"version":3,"rows":{"7":[1,2]}}`. */
function rowsIn(value: ExactJson | undefined) {
  const parts = isExactRecord(value) ? [value, ...Object.values(value)] : [];
  return parts
    .filter((part) => isExactRecord(part))
    .find((part) => Object.keys(part).every((one) => /\d$/.test(one)));
}

/** Whether a call read a value of a key of clients, or was to store it. */
export const hasFor = (call: ServiceCall | undefined, key: Datum, value: Datum): boolean =>
  call !== undefined && elementsFor(call, key)?.includes(value) === true;

/** Numbers beside a list, as its version, are no elements. */
export function elementsIn(part: ExactJson | undefined): readonly Datum[] {
  if (isExactList(part))
    return part.flatMap((item) => (typeof item === "object" ? elementsIn(item) : [item]));
  if (!isExactRecord(part)) return part === undefined || part === null ? [] : [part];
  const lists = Object.values(part).filter((one) => isExactList(one));
  return lists.length > 0 ? lists.flatMap(elementsIn) : Object.values(part).slice(0, 1).flatMap(elementsIn);
}
