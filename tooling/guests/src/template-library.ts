/**
 * The first words of the library that `glomers new` copies beside a node. Its file name would not identify it: any
 * crate may have a `lib.rs`. Projects from earlier releases have these words too, so they must not change.
 */
export const TEMPLATE_LIBRARY_OPENING = "Reads and writes messages: one JSON object per line";
