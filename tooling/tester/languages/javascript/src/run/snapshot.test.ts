import { expect, test } from "vitest";
import { DeepSnapshot } from "./snapshot.ts";

function createRoot() {
  return { inner: { count: Number.NaN, method() {} }, instance: new (class {})() };
}

test.each<[string, (root: ReturnType<typeof createRoot>) => unknown]>([
  ["a new value", ({ inner }) => Reflect.set(inner, "count", 1)],
  ["a new symbol key", ({ inner }) => Reflect.set(inner, Symbol(), 1)],
  ["a deleted property", ({ inner }) => Reflect.deleteProperty(inner, "count")],
  ["a getter", ({ inner }) => Object.defineProperty(inner, "count", { get: () => Number.NaN })],
  ["a read-only property", ({ inner }) => Object.defineProperty(inner, "count", { writable: false })],
  ["a property on a method", ({ inner }) => Reflect.set(inner.method, "cache", 1)],
  ["a frozen object", ({ instance }) => Object.freeze(instance)],
  ["a replaced prototype", ({ instance }) => Object.setPrototypeOf(instance, null)],
  ["a changed prototype", ({ instance }) => Reflect.set(Object.getPrototypeOf(instance), "extra", 1)],
])("a snapshot detects %s", (_, change) => {
  const root = createRoot();
  const snapshot = new DeepSnapshot([Object.prototype, Function.prototype]);
  snapshot.add([root]);
  expect(snapshot.isUnchanged()).toBe(true);
  change(root);
  expect(snapshot.isUnchanged()).toBe(false);
});
