
/** A written value as a phrase's params hold it. Sets and counters have no keys. */
export interface Gift {
  readonly value: number;
  readonly key?: string;
}

/** `5`, or `5 in key 9`. */
export function named({ value, key }: Gift): string {
  return key === undefined ? `${value}` : `${value} in key ${key}`;
}
