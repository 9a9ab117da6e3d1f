/** Chooses the workspace with which the page opens. */
import { FIRST_STEP, findStep } from "../lessons/steps.ts";
import { decodeLink, updateLinkOptions } from "./share-link.ts";
import { loadLastStep } from "./storage.ts";
import { restoreWorkspace, type Workspace } from "./workspace.ts";

/** Returns the workspace that a URL fragment names. Without one, that is the last step opened, or the first. */
export async function loadWorkspace(hash: string): Promise<Workspace> {
  const shared = await decodeLink(hash);
  if (shared !== null && findStep(shared.step) !== null) {
    return { ...shared, options: updateLinkOptions(hash, shared.options) };
  }
  const stepId = /^#(\w+)/.exec(hash)?.[1] ?? loadLastStep() ?? "";
  return restoreWorkspace(findStep(stepId) ?? FIRST_STEP);
}
