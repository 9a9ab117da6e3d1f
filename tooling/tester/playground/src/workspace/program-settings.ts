/**
 * Keeps the settings of `glomers play --bin` across a reload of the tab.
 *
 * They are deliberately not in the URL: a link from another site could then choose the options with which the
 * server runs the program.
 */
import { tabStorage } from "./storage.ts";
import { parseSettings, type RunSettings } from "./workspace.ts";

export function loadProgramSettings(stepId: string): RunSettings | null {
  return parseSettings(tabStorage.get(`glomers program ${stepId}`));
}

export function saveProgramSettings(stepId: string, { options, seed }: RunSettings): void {
  tabStorage.set(`glomers program ${stepId}`, JSON.stringify({ options, seed }));
}
