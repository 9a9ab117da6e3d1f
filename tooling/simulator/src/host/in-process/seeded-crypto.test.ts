import { expect, test, vi } from "vitest";
import { createSeededCrypto } from "./seeded-crypto.ts";

/** Every random byte is 1, and every random float is `float`. */
function createModule(float = 0, deferred: (() => void)[] = []) {
  function getRandomValues<View extends ArrayBufferView>(view: View): View {
    new Uint8Array(view.buffer, view.byteOffset, view.byteLength).fill(1);
    return view;
  }
  const defer = (task: () => void) => deferred.push(task);
  const module = createSeededCrypto({ getRandomValues }, () => float, defer, Buffer.alloc);
  return module as typeof import("node:crypto");
}

test("randomInt includes its minimum, and excludes its maximum", () => {
  expect(createModule(0).randomInt(3, 6)).toBe(3);
  expect(createModule(0.999).randomInt(3, 6)).toBe(5);
  expect(createModule(0.999).randomInt(6)).toBe(5);
});

test.each([
  [3, 3],
  [0.5, 3],
  [0, 2 ** 48],
])("randomInt refuses the range from %d to %d", (min, max) => {
  expect(() => createModule().randomInt(min, max)).toThrow(RangeError);
});

test("the offset and the size of randomFillSync count elements, not bytes", () => {
  expect([...createModule().randomFillSync(new Uint16Array(4), 1, 2)]).toEqual([0, 0x101, 0x101, 0]);
});

test("a callback gets the result in a later turn", () => {
  const deferred: (() => void)[] = [];
  const callback = vi.fn();
  createModule(0, deferred).randomBytes(2, callback);
  expect(callback).not.toHaveBeenCalled();
  for (const task of deferred) task();
  expect(callback).toHaveBeenCalledExactlyOnceWith(null, Buffer.of(1, 1));
});
