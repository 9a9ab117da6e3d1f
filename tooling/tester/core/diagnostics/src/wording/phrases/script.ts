/** The wording for faults that never fired. */
import { joinWithAnd, listNodes } from "../english.ts";
import { truncateLine } from "../excerpts.ts";

/** The headline quotes this many lines, and counts the rest. Its params list them all. */
const MAX_QUOTED_LINES = 3;

export const SCRIPT_WORDING = {
  "scripted-faults-unfired": ({ lines }: { lines: readonly string[] }): string => {
    const quotes = lines.slice(0, MAX_QUOTED_LINES).map((line) => `"${truncateLine(line)}"`);
    if (lines.length > quotes.length) quotes.push(`${lines.length - quotes.length} more`);
    return `The scripted ${lines.length === 1 ? "fault" : "faults"} ${joinWithAnd(quotes)} never fired.`;
  },
  "random-faults-unfired": ({ kinds }: { kinds: readonly string[] }): string =>
    `The random ${kinds.length === 1 ? "fault" : "faults"} ${joinWithAnd(kinds)} never fired.`,
  "advice-more-random-faults":
    "Raise --time-limit, or lower --nemesis-interval. A kill is also skipped if it would exceed --max-down.",
  "power-loss-unsimulated": "The power loss could not be simulated, because the nodes had real files.",
  "advice-power-loss-needs-disk":
    "It acted like a kill, so a missing fsync would go unnoticed. To get a simulated disk, test a module that uses no native addon, socket or child process.",
  "type-never-sent": ({ nodes, type }: { nodes: readonly string[]; type: string }): string =>
    `${listNodes(nodes)} sent no message of type ${truncateLine(type)}.`,
  "advice-script-may-miss-bug":
    "If the script is a regression test, it may now miss its bug. Run a new sweep to check.",
  "advice-check-script-type": "Check the type's spelling in the script.",
  "advice-kill-needs-event":
    "A kill waits for its event from the line's start until the time limit, or, if the script has operations, until the script ends. It is skipped if it would exceed --max-down.",
  "advice-fault-needs-running-node":
    "A fault is skipped if its nodes are already down, or if it would exceed --max-down. A pause also skips paused nodes.",
  "advice-fault-needs-message":
    "A link fault affects only the messages that are sent on its links between its start and its end.",
  "advice-cut-needs-link": "A cut must separate a node from another node, or from a service.",
};
