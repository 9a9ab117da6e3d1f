/** Formats any value for the log, in the style of Node's `util.inspect`, which browsers lack. */

/** These limits keep log lines short, even if a node logs its whole state. */
const MAX_DEPTH = 5;
const MAX_ITEMS = 100;

/**
 * Returns a string unchanged, and prints an object's fields. May throw, for example from a custom `toString`.
 */
export function formatValue(value: unknown): string {
  return typeof value === "string" ? value : inspect(value, []);
}

function inspect(value: unknown, ancestors: readonly object[]): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function") return `[Function ${value.name || "(anonymous)"}]`;
  if (typeof value !== "object" || value === null) return String(value);
  if (ancestors.includes(value)) return "[Circular]";
  if (ancestors.length === MAX_DEPTH) return "…";
  const path = [...ancestors, value];
  return inspectObject(value, (child) => inspect(child, path));
}

function inspectObject(value: object, inspectChild: (child: unknown) => string): string {
  if (Array.isArray(value)) return `[${joinItems(value, inspectChild)}]`;
  if (value instanceof Set) return `Set {${joinItems([...value], inspectChild)}}`;
  if (value instanceof Map) {
    return `Map {${joinItems([...value], (entry) => entry.map(inspectChild).join(" => "))}}`;
  }
  // biome-ignore lint/style/noRestrictedGlobals: this does not read the clock.
  if (value instanceof Date) return String(value.toJSON());
  // Errors, URLs and other objects that define `toString` often have no enumerable fields.
  const text = typeof value.toString === "function" ? String(value) : undefined;
  if (text !== undefined && !text.startsWith("[object ")) return text;

  const fields = joinItems(Object.keys(value), (key) => {
    // Skip getters, because calling one could change the node's state.
    const property = Object.getOwnPropertyDescriptor(value, key);
    return `${key}: ${property?.get ? "[Getter]" : inspectChild(property?.value)}`;
  });
  const className = Object.getPrototypeOf(value)?.constructor?.name || "Object";
  return className === "Object" ? `{${fields}}` : `${className} {${fields}}`;
}

function joinItems<Item>(items: readonly Item[], format: (item: Item) => string): string {
  if (items.length === 0) return "";
  const texts = items.slice(0, MAX_ITEMS).map(format);
  if (items.length > MAX_ITEMS) texts.push(`… ${items.length - MAX_ITEMS} more`);
  return ` ${texts.join(", ")} `;
}
