/** The host of guests, and Go in WebAssembly. Nothing here needs Node. */
export { type GoProgram, loadGoProgram } from "./go/run/go-guest.ts";
export { asGuests } from "./host/environment.ts";
export type { CreateGuest, Guest, GuestSystem } from "./host/guest.ts";
