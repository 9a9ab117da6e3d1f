// Holds since release a22059f72.
/** A generic wrapper keeps the type parameter of `runNode`, which it can do only for a single signature. */
import { runNode } from "@gossip-glomers/protocol/stdio";

function wrap<Args extends unknown[]>(run: (...args: Args) => void): (...args: Args) => void {
  return run;
}

const options = { rounds: { type: "number", default: 1, description: "How many rounds." } } as const;

wrap(runNode)((node, { rounds }) => node.log.info(rounds.toFixed()), {
  name: "node",
  version: "1.0.0",
  description: "A node.",
  options,
});
