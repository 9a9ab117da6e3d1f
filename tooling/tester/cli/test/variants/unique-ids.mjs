/**
 * Challenge 2 with five optional bugs. A correct id has the node's name, a random number that is drawn at
 * each start, and a counter. Every bug leads to a duplicate id.
 *
 *     bug          mistake                                            needs
 *     clock        uses the time in milliseconds                      two requests in one millisecond
 *     wraps        lets the counter overflow like a byte              257 requests to one node
 *     forgets      leaves out the random number                       a restart
 *     few-bits     uses only 16 random bits                           a few hundred requests
 *     block-race   hands out blocks of ids, with a wait between the   two requests for a block within 5 ms
 *                  read and the write of `nextBlock`
 */
import { message, uniqueIds } from "@gossip-glomers/protocol";
import { variants } from "./bugs.mjs";

const block = message("block");

const BLOCK_SIZE = 5;

const bugs = ["clock", "wraps", "forgets", "few-bits", "block-race"];

export const { options, createServer, server } = variants(bugs, (node, hasBug) => {
  let count = 0;
  let incarnation;
  // The unused part of this node's block of ids. The first node also tracks the start of the next block.
  let from = 0;
  let to = 0;
  let nextBlock = 0;
  node.on(block, async () => {
    const begin = nextBlock;
    await new Promise((resolve) => node.after(5, resolve));
    nextBlock = begin + BLOCK_SIZE;
    return { begin };
  });
  node.on(uniqueIds.generate, async () => {
    count += 1;
    incarnation ??= Math.floor(node.runtime.random() * 2 ** 50);
    if (hasBug("clock")) return { id: Math.floor(node.runtime.wallTime()) };
    if (hasBug("wraps")) return { id: `${node.id}-${incarnation}-${count % 256}` };
    if (hasBug("forgets")) return { id: `${node.id}-${count}` };
    if (hasBug("few-bits")) return { id: Math.floor(node.runtime.random() * 65_536) };
    if (hasBug("block-race")) {
      if (from === to) {
        const { begin } = await node.rpc(node.nodeIds[0], block, {});
        from = begin;
        to = begin + BLOCK_SIZE;
      }
      from += 1;
      return { id: from };
    }
    return { id: `${node.id}-${incarnation}-${count}` };
  });
});
