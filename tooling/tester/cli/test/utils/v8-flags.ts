/**
 * The tests run thousands of short commands. With its defaults, V8 spends a fifth of the time optimizing code
 * that will not run again, and coordinating the threads that collect garbage.
 */
export const SHORT_RUN_FLAGS: readonly string[] = [
  "--invocation-count-for-maglev=2000",
  "--invocation-count-for-turbofan=50000",
  "--single-threaded-gc",
];
