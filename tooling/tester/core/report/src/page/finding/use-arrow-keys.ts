import type { RefObject } from "preact";
import { useLayoutEffect } from "preact/hooks";

const DELTA_BY_KEY: ReadonlyMap<string, number> = new Map([
  ["ArrowLeft", -1],
  ["ArrowUp", -1],
  ["ArrowRight", 1],
  ["ArrowDown", 1],
]);

/**
 * Calls `onMove` with -1 or 1 for an arrow key. Applies when a button inside `ref` has focus, or when no
 * control has. In the second case, Up and Down scroll the page instead if no step is left or the diagram is
 * off screen.
 *
 * @param isActive - false while the keys control another diagram
 */
export function useArrowKeys(
  ref: RefObject<HTMLElement | null>,
  isActive: boolean,
  hasStep: (delta: number) => boolean,
  onMove: (delta: number) => void,
): void {
  useLayoutEffect(() => {
    if (!isActive) return;
    const onKeyDown = (event: KeyboardEvent): void => {
      const { key, ctrlKey, metaKey, altKey, shiftKey, target } = event;
      const delta = DELTA_BY_KEY.get(key);
      if (delta === undefined || ctrlKey || metaKey || altKey || shiftKey) return;
      const isOnOwnButton = target instanceof HTMLButtonElement && ref.current?.contains(target) === true;
      const isOnControl = target !== document.body && !(target instanceof HTMLHeadingElement);
      const isVertical = key === "ArrowUp" || key === "ArrowDown";
      const shouldScroll =
        isVertical && !(hasStep(delta) && isOnScreen(ref.current?.querySelector(".story")));
      const isFreeKey = !isOnControl && !shouldScroll && !event.defaultPrevented;
      if (!isOnOwnButton && !isFreeKey) return;
      event.preventDefault();
      onMove(delta);
    };
    addEventListener("keydown", onKeyDown);
    return () => removeEventListener("keydown", onKeyDown);
  });
}

function isOnScreen(element: Element | null | undefined): boolean {
  const box = element?.getBoundingClientRect();
  return box !== undefined && box.bottom > 0 && box.top < innerHeight;
}
