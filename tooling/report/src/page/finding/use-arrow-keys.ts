import type { RefObject } from "preact";
import { useLayoutEffect } from "preact/hooks";

const DELTA_BY_KEY: ReadonlyMap<string, number> = new Map([
  ["ArrowLeft", -1],
  ["ArrowUp", -1],
  ["ArrowRight", 1],
  ["ArrowDown", 1],
]);

/**
 * Reports the arrow keys that are pressed on a button within an element, as -1 or 1. Left and right also
 * count while nothing has the focus. Up and down then scroll the page as usual.
 */
export function useArrowKeys(ref: RefObject<HTMLElement | null>, onMove: (delta: number) => void): void {
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const { key, ctrlKey, metaKey, altKey, shiftKey, target } = event;
      const delta = DELTA_BY_KEY.get(key);
      if (delta === undefined || ctrlKey || metaKey || altKey || shiftKey) return;
      const isWithin = target instanceof HTMLButtonElement && ref.current?.contains(target) === true;
      const isUnclaimed = target === document.body && (key === "ArrowLeft" || key === "ArrowRight");
      if (!isWithin && !isUnclaimed) return;
      event.preventDefault();
      onMove(delta);
    };
    addEventListener("keydown", onKeyDown);
    return () => removeEventListener("keydown", onKeyDown);
  });
}
