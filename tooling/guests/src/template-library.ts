/**
 * The opening words that identify the library that `glomers new` copies. A file name is not enough, since any
 * crate may have a `lib.rs`. Do not change them: projects from earlier releases contain them too.
 */
export const TEMPLATE_LIBRARY_OPENING = "Reads and writes messages: one JSON object per line";
