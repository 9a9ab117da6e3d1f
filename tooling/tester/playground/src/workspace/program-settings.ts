/**
 * Keeps the settings of `glomers play --bin` across a reload of the tab.
 *
 * They are deliberately not in the URL: a link from another site could then choose the options with which the
 * server runs the program.
 */
import { parseSettings, type RunSettings } from "./workspace.ts";

export function loadProgramSettings(stepId: string): RunSettings | null {
  try {
    return parseSettings(sessionStorage.getItem(`glomers program ${stepId}`));
  } catch {
    return null;
  }
}

export function saveProgramSettings(stepId: string, { options, seed }: RunSettings): void {
  try {
    sessionStorage.setItem(`glomers program ${stepId}`, JSON.stringify({ options, seed }));
  } catch {
    // A private window may deny storage. A reload then resets the settings.
  }
}
