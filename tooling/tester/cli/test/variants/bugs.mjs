/**
 * Builds the exports of a module whose bug is selected by an option:
 *
 *     glomers sweep -w broadcast --module broadcast.mjs -- --bug tells-once
 *
 * `setup` gets the node, and a function that says whether a bug is selected. By default, none is.
 *
 * The bugs are deliberate, and each module's header lists them. Tests and the results of
 * bench/variants.ts depend on the exact runs, so a change to a constant, a message or a call of
 * `random` changes those too.
 */
export function variants(bugs, setup) {
  const description = "Which mistake to make.";
  const options = { bug: { type: "choice", choices: ["none", ...bugs], default: "none", description } };
  function createServer({ bug }) {
    const hasBug = (name) => name === bug;
    return (node) => setup(node, hasBug);
  }
  return { options, createServer, server: createServer({ bug: "none" }) };
}
