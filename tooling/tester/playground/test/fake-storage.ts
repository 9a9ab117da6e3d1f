import { SavedWork } from "../src/workspace/saved-work.ts";
import { type BrowserStorage, BufferedStorage } from "../src/workspace/storage.ts";

/** The `localStorage` that the tabs of one browser share. */
export class FakeStorage implements BrowserStorage {
  readonly items: Map<string, string>;
  /** A full storage still accepts a write that needs no more space. */
  isFull = false;

  constructor(items: Readonly<Record<string, string>> = {}) {
    this.items = new Map(Object.entries(items));
  }

  get length(): number {
    return this.items.size;
  }

  key(index: number): string | null {
    return [...this.items.keys()][index] ?? null;
  }

  getItem(key: string): string | null {
    return this.items.get(key) ?? null;
  }

  setItem(key: string, value: string): void {
    if (this.isFull && value.length > (this.items.get(key)?.length ?? -1)) {
      throw new DOMException("The storage is full", "QuotaExceededError");
    }
    this.items.set(key, value);
  }

  /** Returns the saved work as a newly opened tab sees it. */
  openTab(): SavedWork {
    return new SavedWork(new BufferedStorage(() => this));
  }
}

/** Returns the `sessionStorage` of a new tab. */
export function createTabStorage(items: Readonly<Record<string, string>> = {}): BufferedStorage {
  const storage = new FakeStorage(items);
  return new BufferedStorage(() => storage);
}
