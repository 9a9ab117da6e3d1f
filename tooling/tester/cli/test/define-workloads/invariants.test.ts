import { echo, message } from "@gossip-glomers/protocol";
import { loadInvariants } from "@gossip-glomers/runner/workload/load-invariants";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, test } from "vitest";
import type { Invariants, Server } from "../../src/simulate/api.ts";
import { simulate } from "../../src/simulate/simulate.ts";
import oneLeader from "./one-leader.fixture.ts";

const heartbeat = message<{ readonly term: number }>("heartbeat");

/** A node that leads a term from its start, without an election. */
function createServer(chooseTerm: (id: string) => number): Server {
  return (node) => {
    node.serve(echo, { echo: (request) => ({ echo: request.echo }) });
    node.on(heartbeat, () => {});
    node.onInit(() => {
      node.every(300, () => {
        for (const peer of node.peers) node.send(peer, heartbeat, { term: chooseTerm(node.id) });
      });
    });
  };
}

const ownTerms = createServer((id) => Number(id.slice(1)));
const options = { workload: "echo", nodes: 2, seeds: 1, timeLimit: 2 } as const;

describe("invariants over messages", () => {
  test("pass nodes that lead different terms", async () => {
    await expect(simulate(ownTerms, { ...options, invariants: oneLeader })).resolves.toBeUndefined();
  });

  test("fail two leaders of one term, whose history is valid", async () => {
    const sameTerm = createServer(() => 7);
    await simulate(sameTerm, options);
    await expect(simulate(sameTerm, { ...options, invariants: oneLeader })).rejects.toThrow(
      /"at most one leader in a term" does not hold.*both lead term 7.*heartbeat/s,
    );
  });

  test("see a restart between the messages before and after it", async () => {
    const seen: string[] = [];
    const invariants: Invariants = {
      log: () => (event) => {
        if (event.kind === "restart") seen.push(`restart ${event.node}`);
        else if (event.kind === "deliver" && event.message.body.type === "init") seen.push("init");
        return undefined;
      },
    };
    await simulate(ownTerms, { ...options, invariants, script: "0.5-1s kill n1" });
    expect(seen).toEqual(["init", "init", "restart n1", "init"]);
  });

  test.each<[string, Invariants]>([
    ["threw", { bad: () => () => JSON.parse("{") }],
    ["not a violation", { bad: () => () => ({ text: "No proof.", messages: [] }) }],
  ])("blame the invariant, and not the node: %s", async (problem, invariants) => {
    await expect(simulate(ownTerms, { ...options, invariants })).rejects.toThrow(
      new RegExp(`${problem}.*says nothing about the nodes`, "s"),
    );
  });

  test("are loaded from a file, which must export them", async () => {
    const invariants = await loadInvariants("one-leader.fixture.ts", import.meta.dirname);
    expect(Object.keys(invariants ?? {})).toEqual(["at most one leader in a term"]);
    await expect(loadInvariants("absent.ts", import.meta.dirname)).rejects.toThrow("There is no file");
    const project = createProject({ "other.ts": "export const other = 1;\n" });
    await expect(loadInvariants("other.ts", project)).rejects.toThrow("default export");
  });
});
