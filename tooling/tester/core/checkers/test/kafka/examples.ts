/** A valid history of logs, and ways to break it. */
import type { Operation } from "@gossip-glomers/trace";
import { historyOf } from "../script-lines.ts";

/** Several processes send to and poll key "7". One send fails, and one indeterminate send takes effect. */
export const VALID_LOG = `
  2 invoke assign ["7"]
  2 ok     assign ["7"]
  0 invoke send [[:send "7" 1]]
  0 ok     send [[:send "7" [0 1]]]
  1 invoke send [[:send "7" 2]]
  1 ok     send [[:send "7" [1 2]]]
  2 invoke poll [[:poll]]
  2 ok     poll [[:poll {"7" [[0 1] [1 2]]}]]
  4 invoke send [[:send "7" 3]]
  4 info   send [[:send "7" 3]]
  0 invoke send [[:send "7" 4]]
  0 ok     send [[:send "7" [3 4]]]
  1 invoke send [[:send "7" 9]]
  1 fail   send [[:send "7" 9]]
  2 invoke poll [[:poll]]
  2 ok     poll [[:poll {"7" [[2 3] [3 4]]}]]
  1 invoke send [[:send "7" 5]]
  1 ok     send [[:send "7" [4 5]]]
  3 invoke crash nil
  3 info   crash nil
  13 invoke assign ["7"]
  13 ok     assign ["7"]
  13 invoke poll [[:poll]]
  13 ok     poll [[:poll {"7" [[0 1] [1 2] [2 3] [3 4] [4 5]]}]]`;

export const LAST_POLL = "[[0 1] [1 2] [2 3] [3 4] [4 5]]";

/**
 * Each edit has a title, the text to replace, its replacement, and error types that Maelstrom reports for it.
 */
export const LOG_EDITS: readonly [title: string, from: string, to: string, kinds: string[]][] = [
  [
    "a message at two offsets",
    LAST_POLL,
    "[[0 1] [1 2] [2 3] [3 4] [4 5] [5 5]]",
    ["duplicate", "int-nonmonotonic-poll"],
  ],
  ["two messages at one offset", 'send "7" [4 5]', 'send "7" [3 5]', ["duplicate", "inconsistent-offsets"]],
  ["a poll that skips a message", LAST_POLL, "[[0 1] [2 3] [3 4] [4 5]]", ["int-poll-skip"]],
  [
    "a poll whose messages are out of order",
    LAST_POLL,
    "[[0 1] [2 3] [1 2] [3 4] [4 5]]",
    ["int-nonmonotonic-poll", "int-poll-skip"],
  ],
  ["a poll that resumes after a gap", "[[2 3] [3 4]]", "[[3 4]]", ["poll-skip"]],
  [
    "a poll that repeats a message of the previous poll",
    "[[2 3] [3 4]]",
    "[[1 2] [2 3] [3 4]]",
    ["nonmonotonic-poll"],
  ],
  ["a failed send that is read", LAST_POLL, "[[0 1] [1 2] [2 3] [3 4] [4 5] [5 9]]", ["G1a"]],
  ["a last message that no poll returns", LAST_POLL, "[[0 1] [1 2] [2 3] [3 4]]", ["unseen"]],
];

/** One process sends twice, and its second message gets the lower offset. */
export const SWAPPED_OFFSETS = `
        0 invoke send [[:send "7" 1]]
        0 ok     send [[:send "7" [3 1]]]
        0 invoke send [[:send "7" 2]]
        0 ok     send [[:send "7" [0 2]]]
        1 invoke poll [[:poll]]
        1 ok     poll [[:poll {"7" [[0 2] [3 1]]}]]`;

/**
 * A history as Maelstrom 0.2.3 records it. The final assign uses an integer key, and the poll has no result.
 */
export const UNRECORDED_POLLS_LOG: string = `${VALID_LOG.slice(0, VALID_LOG.indexOf("13 invoke poll"))}
    14 invoke assign [7]
    14 ok     assign [7]
    14 invoke poll [[:poll]]
    14 ok     poll [[:poll]]`;

/** Process 1 polls the first and the third message, and process 2 the second. */
export const SHARED_LOG = `
  0 invoke send [[:send 7 1] [:send 7 2] [:send 7 3]]
  0 ok     send [[:send 7 [0 1]] [:send 7 [1 2]] [:send 7 [2 3]]]
  1 invoke subscribe [7]
  1 ok     subscribe [7]
  2 invoke subscribe [7]
  2 ok     subscribe [7]
  1 invoke poll [[:poll]]
  1 ok     poll [[:poll {7 [[0 1]]}]]
  2 invoke poll [[:poll]]
  2 ok     poll [[:poll {7 [[1 2]]}]]
  1 invoke poll [[:poll]]
  1 ok     poll [[:poll {7 [[2 3]]}]]`;

/** A transaction polls its own message. */
export const PRECOMMITTED_READ = `
  0 invoke txn [[:send :a 5] [:poll]]
  0 ok     txn [[:send :a [0 5]] [:poll {:a [[0 5]]}]]`;

/** The second send of a transaction gets the lower offset. */
export const SWAPPED_IN_TRANSACTION = `
  0 invoke send [[:send :a 5] [:send :a 6]]
  0 ok     send [[:send :a [1 5]] [:send :a [0 6]]]
  1 invoke poll [[:poll]]
  1 ok     poll [[:poll {:a [[0 6] [1 5]]}]]`;

/** Two transactions poll each other's messages. */
export const MUTUAL_READS = `
  0 invoke txn [[:send "a" 1] [:poll]]
  1 invoke txn [[:send "b" 1] [:poll]]
  0 ok     txn [[:send "a" [0 1]] [:poll {"b" [[0 1]]}]]
  1 ok     txn [[:send "b" [0 1]] [:poll {"a" [[0 1]]}]]`;

/** The valid history, with the first occurrence of a text replaced. */
export function editedLog(from: string, to: string): readonly Operation[] {
  if (!VALID_LOG.includes(from)) throw new Error(`the valid run does not contain ${from}`);
  return historyOf(VALID_LOG.replace(from, to));
}
