/** A broken node that Maelstrom rejects is never valid by default, on any of these networks. */
import { describe, expect, test } from "vitest";
import { runWithBothVerdicts } from "../utils/both-verdicts.ts";
import { BROKEN_NODES } from "../utils/claims-about-programs.ts";
import { useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

// docs/reference/differences.md says why a second reply to `init` gets only a warning.
const NODES = BROKEN_NODES.filter(({ args }) => !args.includes("answers-init-twice"));

const CLUSTER = "--node-count 2 --concurrency 2n --rate 10 --time-limit 5";

describe.each(["--latency 0", "--latency 400", "--nemesis partition --nemesis-interval 1"])(
  "%s",
  (network) => {
    test.each(NODES)("$name $args is not valid by default if Maelstrom rejects it", async (node) => {
      const flags = [...`${CLUSTER} ${network}`.split(" "), ...(node.testArguments ?? [])];
      const verdicts = await runWithBothVerdicts(node, flags, createDirectory().path);
      expect(verdicts).not.toEqual({ byDefault: "valid", asMaelstrom: "invalid" });
    });
  },
);
