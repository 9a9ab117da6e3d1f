/** The guest host and the Go WebAssembly runtime. Nothing here depends on Node. */
export { type GoProgram, loadGoProgram } from "./go/run/go-guest.ts";
export { asGuests } from "./host/environment.ts";
export type { CreateGuest, Guest, GuestSystem } from "./host/guest.ts";
