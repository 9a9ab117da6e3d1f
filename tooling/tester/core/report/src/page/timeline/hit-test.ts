/** Finds the message or operation under the pointer. */
import { distanceToSegment, type Point } from "../geometry.ts";
import { LANE_AREA_TOP, type Layout, laneToOperationY, latencyToY, placeMessage, timeToX } from "./layout.ts";
import type { TimeScale } from "./time-scale.ts";
import {
  findPlottedOperations,
  findUnfoldedMessages,
  findUnfoldedOperations,
  type Tracks,
} from "./tracks.ts";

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
  if (pointer.y < LANE_AREA_TOP) {
    const { operations, maxLatency } = findPlottedOperations(tracks, span);
    for (const { index, from, to } of operations) {
      const dx = pointer.x - timeToX(layout, span, from);
      consider({ kind: "operation", index }, Math.hypot(dx, pointer.y - latencyToY(to - from, maxLatency)));
    }
    return nearest;
  }
  for (const { index, from, to, lane } of findUnfoldedOperations(tracks, span)) {
    if (lane === null || layout.isCompact) continue;
    const dx = Math.max(timeToX(layout, span, from) - pointer.x, pointer.x - timeToX(layout, span, to), 0);
    consider({ kind: "operation", index }, Math.hypot(dx, pointer.y - laneToOperationY(layout, lane)));
  }
  for (const message of findUnfoldedMessages(tracks, span)) {
    consider(
      { kind: "message", id: message.id },
      distanceToSegment(placeMessage(message, span, layout), pointer),
    );
  }
  return nearest;
}
