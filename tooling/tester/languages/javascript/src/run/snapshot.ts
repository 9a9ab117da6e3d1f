/** Detects changes to objects. It calls no getters, and cannot see private state such as a `Map`'s entries. */

/** The prototype and own properties of one object. */
export class ObjectSnapshot {
  readonly #object: object;
  readonly #prototype: object | null;
  readonly #isExtensible: boolean;
  readonly #keys: readonly PropertyKey[];
  readonly #descriptors: readonly (PropertyDescriptor | undefined)[];

  constructor(object: object) {
    this.#object = object;
    this.#prototype = Reflect.getPrototypeOf(object);
    this.#isExtensible = Reflect.isExtensible(object);
    this.#keys = Reflect.ownKeys(object);
    this.#descriptors = this.#keys.map((key) => Reflect.getOwnPropertyDescriptor(object, key));
  }

  /** Lists the prototype and the values of the data properties. */
  listReferences(): readonly unknown[] {
    return [this.#prototype, ...this.#descriptors.map((descriptor) => descriptor?.value)];
  }

  deleteAddedProperties(): void {
    const keys = Reflect.ownKeys(this.#object);
    if (keys.length === this.#keys.length) return;
    for (const key of keys) {
      if (!this.#keys.includes(key)) Reflect.deleteProperty(this.#object, key);
    }
  }

  isUnchanged(): boolean {
    const object = this.#object;
    if (Reflect.getPrototypeOf(object) !== this.#prototype) return false;
    if (Reflect.isExtensible(object) !== this.#isExtensible) return false;
    const keys = Reflect.ownKeys(object);
    if (keys.length !== this.#keys.length) return false;
    return keys.every((key, index) => {
      if (key !== this.#keys[index]) return false;
      const recorded = this.#descriptors[index];
      const canChange = recorded?.configurable || recorded?.writable;
      return !canChange || isSameDescriptor(Reflect.getOwnPropertyDescriptor(object, key), recorded);
    });
  }
}

/** Snapshots of all objects that are reachable from some roots. */
export class DeepSnapshot {
  readonly #seen: Set<unknown>;
  readonly #snapshots: ObjectSnapshot[] = [];
  /** Most built-in objects are methods. Counting their properties is several times faster than comparing them. */
  readonly #methods: object[] = [];

  /** @param excluded - the objects at which the traversal stops */
  constructor(excluded: readonly object[]) {
    this.#seen = new Set(excluded);
  }

  add(roots: readonly unknown[]): void {
    for (const value of roots) {
      const isObject = typeof value === "function" || (typeof value === "object" && value !== null);
      if (!isObject || this.#seen.has(value)) continue;
      this.#seen.add(value);
      if (isBareFunction(value)) {
        this.#methods.push(value);
        this.add([Reflect.getPrototypeOf(value)]);
        continue;
      }
      const snapshot = new ObjectSnapshot(value);
      this.#snapshots.push(snapshot);
      this.add(snapshot.listReferences());
    }
  }

  isUnchanged(): boolean {
    return this.#methods.every(isBareFunction) && this.#snapshots.every((snapshot) => snapshot.isUnchanged());
  }
}

/** Whether the object is a function with no properties besides `length` and `name`. */
function isBareFunction(object: object): boolean {
  return typeof object === "function" && Reflect.ownKeys(object).length === 2;
}

function isSameDescriptor(a: PropertyDescriptor = {}, b: PropertyDescriptor = {}): boolean {
  return (
    Object.is(a.value, b.value) &&
    a.get === b.get &&
    a.set === b.set &&
    a.writable === b.writable &&
    a.enumerable === b.enumerable &&
    a.configurable === b.configurable
  );
}
