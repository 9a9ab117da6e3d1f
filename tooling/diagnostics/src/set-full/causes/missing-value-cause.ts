/** The result type of the recognisers in this folder. */
import type { SendEvent } from "@gossip-glomers/history";
import type { Cause } from "../../finding/cause.ts";
import type { Step } from "../../story.ts";
import type { Claim } from "../../wording/claim.ts";

interface Link {
  readonly from: string;
  readonly to: string;
}

/** Where the value was dropped. It selects the steps that the story shows (../missing-value-steps.ts). */
export type DropSite =
  /** The node received the value, but does not return it. */
  | { readonly kind: "node"; readonly node: string }
  /** `from` had the value, but never sent it to `to`. */
  | ({ readonly kind: "sender" } & Link)
  /** `from` sent the value to `to`, but it never arrived. */
  | ({ readonly kind: "network" } & Link)
  /** The value did not get from `from` to `to`, and the trace does not show why. */
  | ({ readonly kind: "unknown" } & Link);

/** Why a value is missing, and which steps show that. */
export interface MissingValueCause extends Pick<Cause, "claims" | "advice"> {
  readonly site: DropSite;
  /** Replaces the usual headline, which says that the value is missing. */
  readonly headline?: Claim;
  /** Further steps to show. The messages that the claims cite are shown anyway. */
  readonly steps?: readonly Step[];
  /**
   * The cited message to mark as the root cause. Without it, and unless one of `steps` is marked, the root
   * cause is the first read or message that lacks the value.
   */
  readonly rootCause?: SendEvent;
}

/** A part of a cause, to which the recogniser that asked for it adds the site. */
export type CauseWithoutSite = Omit<MissingValueCause, "site">;
