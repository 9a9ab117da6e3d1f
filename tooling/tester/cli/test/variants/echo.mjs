/**
 * Challenge 1 with five optional bugs.
 *
 *     bug                 mistake                                    needs                  result
 *     shares-a-variable   keeps the text in a variable over a wait   overlapping requests   another's text
 *     truncates           keeps 14 characters                        a longer text          a wrong text
 *     caches              caches replies by the text's length        two of equal length    an older text
 *     answers-late        writes to a client 6 s later               20 requests            a node fault
 *     tells-a-stranger    writes to a node that does not exist       10 requests            a node fault
 */
import { echo, message } from "@gossip-glomers/protocol";
import { variants } from "./bugs.mjs";

const seen = message("seen");

const bugs = ["shares-a-variable", "truncates", "caches", "answers-late", "tells-a-stranger"];

export const { options, createServer, server } = variants(bugs, (node, hasBug) => {
  let current;
  let count = 0;
  const cache = new Map();
  const sleep = (ms) => new Promise((resolve) => node.after(ms, resolve));
  node.on(echo.echo, async (request) => {
    count += 1;
    if (hasBug("shares-a-variable")) {
      current = request.echo;
      await sleep(20);
      return { echo: current };
    }
    if (hasBug("truncates")) return { echo: request.echo.slice(0, 14) };
    if (hasBug("caches")) {
      const key = request.echo.length;
      if (!cache.has(key)) cache.set(key, request.echo);
      return { echo: cache.get(key) };
    }
    // Clients time out after 5 s.
    if (hasBug("answers-late") && count % 20 === 0) {
      node.after(6_000, () => node.send("c1", seen, {}));
    }
    if (hasBug("tells-a-stranger") && count === 10) node.send("n9", seen, {});
    return { echo: request.echo };
  });
});
