import * as fc from "fast-check";
import { expect, test } from "vitest";
import { getPartition, withPartition } from "./options.ts";
import {
  formatPartition,
  getLinkKey,
  moveToOtherSide,
  type Partition,
  parsePartition,
  toggleLinks,
} from "./partition.ts";

const nodes = ["n0", "n1", "n2", "n3", "n4"];

test("a side is named by its nodes, and a single link by its two directions", () => {
  const partition = parsePartition("2-6s cut n0 n3", nodes);
  expect(partition?.links.toSorted()).toEqual(["n0 n1", "n0 n2", "n0 n4", "n1 n3", "n2 n3", "n3 n4"]);
  expect(partition && formatPartition(partition, nodes)).toBe("2-6s cut n0 n3");
  expect(formatPartition({ from: 1, to: 2, links: ["n1 n2"] }, nodes)).toBe("1-2s cut n1->n2 n2->n1");
});

test("any set of cut links survives a round trip through --at", async () => {
  const link = fc.tuple(fc.constantFrom(...nodes), fc.constantFrom(...nodes)).filter(([a, b]) => a !== b);
  await fc.assert(
    fc.property(fc.array(link, { minLength: 1 }), (pairs) => {
      const links = [...new Set(pairs.map(([a, b]) => getLinkKey(a, b)))];
      const partition: Partition = { from: 0.5, to: 3, links };
      expect(parsePartition(formatPartition(partition, nodes), nodes)?.links.toSorted()).toEqual(
        links.toSorted(),
      );
    }),
  );
});

test("moving a node to the other side twice restores the partition", () => {
  const links = parsePartition("2-6s cut n0 n3", nodes)?.links ?? [];
  const moved = moveToOtherSide(links, "n1", nodes);
  expect(formatPartition({ from: 2, to: 6, links: moved }, nodes)).toBe("2-6s cut n2 n4");
  expect(moveToOtherSide(moved, "n1", nodes).toSorted()).toEqual(links.toSorted());
  expect(toggleLinks(links, links)).toEqual([]);
});

test.each(["3s kill n0", "2-6s cut n9", "2-6s cut n0->n1", "2s cut n0"])(
  "%s cannot be drawn, and parses to null",
  (script) => expect(parsePartition(script, nodes)).toBeNull(),
);

test("healing the network removes every partition of a run that has several", () => {
  const options = "--node-count 3 --at '0-1s cut n0' --at '1-2s cut n1' --at '2-3s cut n2' --rate 5";
  expect(withPartition(options, null)).toBe("--node-count 3 --rate 5");
});

test("the controls show and edit the partition after a one-way cut, and heal both", () => {
  const options = "--node-count 3 --at '0-1s cut n0->n1' --at '1-3s cut n1' --at '2s n0 read'";
  const links = ["n0 n1", "n1 n2"];
  expect(getPartition(options)).toEqual({ from: 1, to: 3, links });
  expect(withPartition(options, { from: 1, to: 2, links })).toBe(options.replace("1-3s", "1-2s"));
  expect(withPartition(options, null)).toBe("--node-count 3 --at '2s n0 read'");
});
