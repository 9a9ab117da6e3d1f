import { expect, test, vi } from "vitest";
import { createSeededCrypto, simulatedCrypto } from "./seeded-crypto.ts";

/** Every random byte is 1, and every random float is `float`. */
function createModule(float = 0, deferred: (() => void)[] = []) {
  function getRandomValues<View extends ArrayBufferView>(view: View): View {
    new Uint8Array(view.buffer, view.byteOffset, view.byteLength).fill(1);
    return view;
  }
  const defer = (task: () => void) => deferred.push(task);
  const module = createSeededCrypto(
    { ...simulatedCrypto(() => float), getRandomValues },
    () => float,
    defer,
    Buffer.alloc,
    () => 0x0123456789ab,
  );
  return module as typeof import("node:crypto");
}

test("randomInt includes its minimum, and excludes its maximum", () => {
  expect(createModule(0).randomInt(3, 6)).toBe(3);
  expect(createModule(0.999).randomInt(3, 6)).toBe(5);
  expect(createModule(0.999).randomInt(6)).toBe(5);
});

test.each([
  [3, 3, RangeError],
  [0.5, 3, TypeError],
  [0, 2 ** 48, RangeError],
])("randomInt refuses the range from %d to %d", (min, max, type) => {
  expect(() => createModule().randomInt(min, max)).toThrow(type);
});

test("the offset and the size of randomFillSync count elements, not bytes", () => {
  expect([...createModule().randomFillSync(new Uint16Array(4), 1, 2)]).toEqual([0, 0x101, 0x101, 0]);
});

test("randomUUIDv7 begins with the node's time, and continues with its random digits", () => {
  const randomUUIDv7 = Reflect.get(createModule(0.5), "randomUUIDv7");
  expect(randomUUIDv7()).toBe("01234567-89ab-7888-a888-888888888888");
});

test("a callback gets the result in a later turn", () => {
  const deferred: (() => void)[] = [];
  const callback = vi.fn();
  createModule(0, deferred).randomBytes(2, callback);
  expect(callback).not.toHaveBeenCalled();
  for (const task of deferred) task();
  expect(callback).toHaveBeenCalledExactlyOnceWith(null, Buffer.of(1, 1));
});
