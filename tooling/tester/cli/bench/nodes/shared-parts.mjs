/** An echo node that clones layers of objects, each of which refers to the whole layer before it. */
// This import gives each node its own realm, where clones need more work.
import "node:os";
import { echo } from "@gossip-glomers/protocol";

const LAYER_COUNT = 7;

export const options = {
  width: { type: "number", default: 1, description: "the number of objects in a layer" },
};

export const createServer =
  ({ width }) =>
  (node) => {
    let layer = [];
    for (let count = 0; count < LAYER_COUNT; count++) {
      const parents = layer;
      layer = Array.from({ length: width }, (_, id) => ({ id, parents }));
    }
    node.serve(echo, {
      echo(request) {
        structuredClone(layer);
        return { echo: request.echo };
      },
    });
  };

export const server = createServer({ width: 1 });
