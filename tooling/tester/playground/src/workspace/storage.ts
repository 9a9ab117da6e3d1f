/** Wraps `localStorage` or `sessionStorage`, which a browser may deny or fill up at any time. */

export type BrowserStorage = Pick<Storage, "getItem" | "setItem" | "key" | "length">;

/** Keeps the writes that the browser refuses in memory, and retries them on every later write. */
export class BufferedStorage {
  readonly #getStorage: () => BrowserStorage;
  /** In the order of their last write. */
  readonly #unsaved = new Map<string, string>();

  /** @param getStorage is a function, because even reading the variable `localStorage` can throw */
  constructor(getStorage: () => BrowserStorage) {
    this.#getStorage = getStorage;
  }

  get(key: string): string | null {
    try {
      return this.#unsaved.get(key) ?? this.#getStorage().getItem(key);
    } catch {
      return null;
    }
  }

  set(key: string, value: string): void {
    this.#unsaved.delete(key);
    this.#unsaved.set(key, value);
    try {
      for (const [unsavedKey, unsavedValue] of this.#unsaved) {
        this.#getStorage().setItem(unsavedKey, unsavedValue);
        this.#unsaved.delete(unsavedKey);
      }
    } catch {
      // Stop at the first refusal, because a later write may overwrite the code that this one backs up.
    }
  }

  listKeys(): readonly string[] {
    const keys = new Set(this.#unsaved.keys());
    try {
      const storage = this.#getStorage();
      for (let index = 0; index < storage.length; index++) keys.add(storage.key(index) ?? "");
    } catch {
      // The browser denies storage, so all keys are in memory.
    }
    return [...keys];
  }

  listUnsavedKeys(): readonly string[] {
    return [...this.#unsaved.keys()];
  }
}

/** Survives a reload, and is not shared with other tabs. */
export const tabStorage: BufferedStorage = new BufferedStorage(() => sessionStorage);
