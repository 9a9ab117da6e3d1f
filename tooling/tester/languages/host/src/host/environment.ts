import type { CreateEnvironment } from "@gossip-glomers/engine";
import { VirtualClock } from "@gossip-glomers/simulator";
import type { CreateGuest } from "./guest.ts";
import { GuestHost } from "./guest-host.ts";
import type { MachineView } from "./machine-view.ts";

/**
 * Runs each node as a whole program, in this thread and in virtual time.
 * @param onStep - called whenever a node is about to run
 */
export function asGuests(
  createGuest: CreateGuest,
  onStep: (node: string) => void = () => {},
  machineView?: MachineView,
): (...args: Parameters<CreateEnvironment>) => { readonly clock: VirtualClock; readonly host: GuestHost } {
  return ({ random, startDate, muteOnFault, beforeTimePasses }) => {
    const clock = new VirtualClock(beforeTimePasses);
    return {
      clock,
      host: new GuestHost({ clock, random, startDate, muteOnFault, createGuest, onStep, machineView }),
    };
  };
}
