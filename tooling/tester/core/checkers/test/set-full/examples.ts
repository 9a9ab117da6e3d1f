/** A valid history of a set, and edits that break it. */

export const VALID_SET = `
    0 invoke add 7
    0 ok     add 7
    1 invoke add 8
    1 info   add 8
    2 invoke add 9
    2 fail   add 9
    0 invoke read nil
    0 ok     read [7]
    2 invoke read nil
    2 ok     read [7 8]`;

/**
 * Each edit has a title, the text to replace, its replacement, the expected validity and the expected
 * findings.
 */
export const SET_EDITS = [
  ["an acknowledged element is missing", "2 ok     read [7 8]", "2 ok     read [8]", false, ["lost-element"]],
  ["a value that nobody sent", "[7 8]", "[7 8 99]", false, ["value-nobody-sent"]],
  ["a value twice in a read", "[7 8]", "[7 8 7]", true, ["duplicate-in-read"]],
  ["a value whose add failed", "[7 8]", "[7 8 9]", false, ["failed-but-read"]],
  [
    "reads are empty",
    "0 ok     read [7]\n    2 invoke read nil\n    2 ok     read [7 8]",
    "0 ok read []",
    false,
    ["lost-element"],
  ],
  [
    "no read at all",
    "0 invoke read nil\n    0 ok     read [7]\n    2 invoke read nil\n    2 ok     read [7 8]",
    "",
    "unknown",
    ["nothing-to-check"],
  ],
] as const;
