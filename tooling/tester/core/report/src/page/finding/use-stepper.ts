import type { StoryStep } from "@gossip-glomers/diagnostics";
import { useLayoutEffect, useState } from "preact/hooks";

export interface Stepper {
  /** How many steps are revealed, or null if the user is not stepping. */
  readonly revealedCount: number | null;
  /** Starts stepping, or reveals `delta` more steps. Stepping ends after the last step. */
  readonly advance: (delta: number) => void;
}

/**
 * `revealedCount` applies only to these `steps`. If the user switches to another case, that case is shown in
 * full.
 */
interface Progress {
  readonly steps: readonly StoryStep[];
  readonly revealedCount: number;
}

/**
 * Reveals the steps of a case one by one, for teaching. `n` advances, `p` goes back, and Escape exits. Once
 * stepping has begun, Page Down and Page Up also work, to support presentation remotes.
 *
 * @param isActive - false while the keys control another diagram
 */
export function useStepper(steps: readonly StoryStep[], isActive: boolean): Stepper {
  const [progress, setProgress] = useState<Progress | null>(null);
  const readCount = (state: Progress | null): number | null =>
    state?.steps === steps ? state.revealedCount : null;
  const revealedCount = readCount(progress);
  const isStepping = revealedCount !== null;

  // This uses the latest state, not the rendered one, because two keys may arrive before the next render.
  const advance = (delta: number): void =>
    setProgress((latest) => {
      const count = Math.max((readCount(latest) ?? 0) + delta, 1);
      return count > steps.length ? null : { steps, revealedCount: count };
    });

  useLayoutEffect(() => {
    if (!isActive) return;
    const onKeyDown = (event: KeyboardEvent): void => {
      const { key, ctrlKey, metaKey, altKey, target } = event;
      if (isEditable(target) || ctrlKey || metaKey || altKey || steps.length < 2) return;
      if (key === "n" || (isStepping && key === "PageDown")) advance(1);
      else if (isStepping && (key === "p" || key === "PageUp")) advance(-1);
      else if (isStepping && key === "Escape") setProgress(null);
      else return;
      event.preventDefault();
    };
    addEventListener("keydown", onKeyDown);
    return () => removeEventListener("keydown", onKeyDown);
  });
  return { revealedCount, advance };
}

function isEditable(target: EventTarget | null): boolean {
  return target instanceof HTMLInputElement || (target instanceof HTMLElement && target.isContentEditable);
}
