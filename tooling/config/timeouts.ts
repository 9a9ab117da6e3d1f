/**
 * How long a test waits for something that must happen. The limit is generous, and only catches hangs. A step
 * can be ten times slower when the whole suite shares two cores.
 */
export const HANG_TIMEOUT_MS = 150_000;
