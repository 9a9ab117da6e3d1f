/** Chooses the workspace with which the page opens. */
import { FIRST_STEP, findStep } from "../lessons/steps.ts";
import { type SavedWork, savedWork } from "./saved-work.ts";
import { decodeLink, isLink, isNewerLink, updateLinkOptions } from "./share-link.ts";
import type { Workspace } from "./workspace.ts";

/** A link is `newer` if a later release created it, in a format that this release cannot read. */
export type LinkStatus = "opened" | "damaged" | "newer";

export interface LoadedWorkspace {
  readonly workspace: Workspace;
  /** Null if the URL is not a shared link. */
  readonly link: LinkStatus | null;
  readonly hash: string;
}

/**
 * Returns the workspace that a URL fragment names. Without one, that is the last step opened, or the first.
 */
export async function loadWorkspace(hash: string, saved: SavedWork = savedWork): Promise<LoadedWorkspace> {
  const shared = await decodeLink(hash);
  if (shared !== null && findStep(shared.step) !== null) {
    return {
      workspace: { ...shared, options: updateLinkOptions(hash, shared.options) },
      link: "opened",
      hash,
    };
  }
  const stepId = /^#(\w+)/.exec(hash)?.[1] ?? saved.loadLastStep() ?? "";
  const workspace = saved.loadWorkspace(findStep(stepId) ?? FIRST_STEP);
  if (!isLink(hash)) return { workspace, link: null, hash };
  return { workspace, link: isNewerLink(hash) ? "newer" : "damaged", hash };
}
