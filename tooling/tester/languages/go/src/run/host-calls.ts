/**
 * The calls that the build adds to a Go program, as `js.CallHost(call, buffer)`.
 *
 * They bypass `syscall/js` values and callbacks, which cost dozens of import calls and a goroutine switch
 * each time. The build generates the Go constants from these tables.
 */

export const HOST_CALLS = {
  /**
   * Fills the buffer and returns the byte count. If the count is 0, the caller waits for the `input` event.
   */
  readStdin: 0,
  writeStdout: 1,
  writeStderr: 2,
  /** Returns the event for which the program was resumed. */
  getEvent: 3,
  /** The program tries to connect to the address in the buffer, and will get an error. */
  dial: 4,
  /** The program tries to start the executable in the buffer, and will get an error. */
  startProcess: 5,
  listen: 6,
} as const;

/** Calls with this number or a higher one go to the `Instrumentation`. */
export const FIRST_INSTRUMENTATION_CALL = 16;

export const HOST_EVENTS = {
  timer: 0,
  input: 1,
  /** A callback of `syscall/js` is due. */
  callback: 2,
} as const;
