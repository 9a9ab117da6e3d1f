/** Saves the user's work in `localStorage`. Never rename the keys, or users will lose their saved work. */

/**
 * Each step has three slots. `code` is the editor's content. `solved` is the last code that passed grading.
 * `earlier` is the user's own code from before a solution, a reset or a shared link replaced it.
 */
type Slot = "code" | "solved" | "earlier";

const LAST_STEP_KEY = "glomers step";

export function loadCode(slot: Slot, stepId: string): string | null {
  return getItem(`glomers ${slot} ${stepId}`);
}

export function saveCode(slot: Slot, stepId: string, code: string): void {
  setItem(`glomers ${slot} ${stepId}`, code);
}

/** Returns the id of the step that was open last, or null on the first visit. */
export function loadLastStep(): string | null {
  return getItem(LAST_STEP_KEY);
}

export function saveLastStep(stepId: string): void {
  setItem(LAST_STEP_KEY, stepId);
}

function getItem(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

function setItem(key: string, value: string): void {
  try {
    localStorage.setItem(key, value);
  } catch {
    // A private window may deny storage. The work then lasts only as long as the page.
  }
}
