/** A valid history of a counter, and edits that break it. */

export const VALID_COUNTER = `
    0 invoke add 2
    0 ok     add 2
    1 invoke add 3
    1 info   add 3
    2 invoke add 4
    2 fail   add 4
    0 invoke read nil
    0 ok     read 2
    0 invoke read nil
    0 ok     read 5 final
    2 invoke read nil
    2 ok     read 5 final`;

/**
 * Each edit has a title, the text to replace, its replacement, the expected validity and the expected
 * findings.
 */
export const COUNTER_EDITS = [
  ["an acknowledged add is lost", "2 ok     read 5 final", "2 ok     read 0 final", false, ["wrong-total"]],
  ["an add counts twice", "read 5 final", "read 7 final", false, ["wrong-total"]],
  ["a failed add counts", "read 5 final", "read 9 final", false, ["wrong-total"]],
  ["nodes disagree", "2 ok     read 5 final", "2 ok     read 2 final", true, ["disagreement"]],
  [
    "an early read exceeds the sum of all adds",
    "0 ok     read 2\n",
    "0 ok     read 6\n",
    false,
    ["impossible-read"],
  ],
  ["an early read is negative", "0 ok     read 2\n", "0 ok     read -1\n", false, ["impossible-read"]],
  ["an early read is no sum of adds", "0 ok     read 2\n", "0 ok     read 4\n", false, ["impossible-read"]],
  [
    "a total falls",
    "0 ok     read 2\n",
    "0 ok read 2\n0 invoke read nil\n0 ok read 0\n",
    true,
    ["nonmonotonic-read"],
  ],
  ["one final read fails", "2 ok     read 5 final", "2 fail   read nil final", true, ["no-final-read"]],
  ["all final reads fail", "ok     read 5 final", "fail   read nil final", "unknown", ["no-final-read"]],
  ["there is no final read", " final", "", "unknown", ["no-final-read"]],
] as const;
