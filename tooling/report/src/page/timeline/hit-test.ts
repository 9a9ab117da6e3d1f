/** Finds the message or operation under the pointer. */
import { distanceToSegment, type Point } from "../geometry.ts";
import { LANE_AREA_TOP, type Layout, laneToOperationY, latencyToY, placeMessage, timeToX } from "./layout.ts";
import { overlaps } from "./span.ts";
import { isFolded, type TimeScale } from "./time-scale.ts";
import { findUnfoldedMessages, type Tracks } from "./tracks.ts";

export type Hit =
  { readonly kind: "message"; readonly id: number } | { readonly kind: "operation"; readonly index: number };

const MAX_DISTANCE_PX = 7;

/** Returns the nearest item within reach. */
export function hitTest(tracks: Tracks, span: TimeScale, layout: Layout, pointer: Point): Hit | null {
  let nearest: Hit | null = null;
  let nearestDistance = MAX_DISTANCE_PX;
  const consider = (hit: Hit, distance: number): void => {
    if (distance >= nearestDistance) return;
    nearest = hit;
    nearestDistance = distance;
  };
  const isOverLanes = pointer.y >= LANE_AREA_TOP;
  for (const operation of tracks.operations) {
    if (!overlaps(operation, span)) continue;
    const { index, from, to, lane, isOk } = operation;
    const left = timeToX(layout, span, from);
    if (!isOverLanes) {
      const dotY = latencyToY(isOk ? to - from : 0, tracks.maxLatency);
      consider({ kind: "operation", index }, Math.hypot(pointer.x - left, pointer.y - dotY));
    } else if (lane !== null && !layout.isCompact && !isFolded(span, operation)) {
      const dx = Math.max(left - pointer.x, pointer.x - timeToX(layout, span, to), 0);
      consider({ kind: "operation", index }, Math.hypot(dx, pointer.y - laneToOperationY(layout, lane)));
    }
  }
  if (!isOverLanes) return nearest;
  for (const message of findUnfoldedMessages(tracks, span)) {
    consider(
      { kind: "message", id: message.id },
      distanceToSegment(placeMessage(message, span, layout), pointer),
    );
  }
  return nearest;
}
