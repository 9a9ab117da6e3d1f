/** Converts between `Nanoseconds`, in which every time of a run is kept, and the units that people use. */
export const NS_PER_MS = 1e6;
export const NS_PER_SECOND = 1e9;
