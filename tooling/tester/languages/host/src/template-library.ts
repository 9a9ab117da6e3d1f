/**
 * `glomers new` copies a library file into the project. We recognise that file by these opening words,
 * because any crate may have a `lib.rs`. Do not change the words, because users' projects contain them.
 */
export const TEMPLATE_LIBRARY_OPENING = "Reads and writes messages: one JSON object per line";
