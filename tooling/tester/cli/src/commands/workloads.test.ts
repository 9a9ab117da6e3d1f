import { tmpdir } from "node:os";
import { serviceContracts, workloadContracts } from "@gossip-glomers/protocol/internal";
import { expect, test } from "vitest";
import { glomers } from "../../test/utils/glomers.ts";

// The service lin-kv has the requests of the workload lin-kv, and one more field.
const CONTRACTS = Object.entries({ ...workloadContracts, ...serviceContracts });

function readExamples(out: string, label: string): readonly { readonly type: string }[] {
  const lines = out.matchAll(new RegExp(`^  ${label} +(.*)$`, "gm"));
  return [...lines].map(([, json = ""]) => JSON.parse(json));
}

test.each(CONTRACTS)(
  "workloads %s prints its guarantee, and JSON that can be copied",
  async (name, contract) => {
    const { code, out } = await glomers(tmpdir(), "workloads", name);
    expect(code).toBe(0);
    expect(out).toMatch(/^Guarantee: \w/m);
    const requests = readExamples(out, "request");
    const replies = readExamples(out, "reply");
    expect(new Set(requests.map(({ type }) => type))).toEqual(new Set(Object.keys(contract)));
    for (const [index, request] of requests.entries()) {
      expect(contract[request.type]?.checkRequest?.(request)).toBeNull();
      expect(contract[request.type]?.checkReply?.(replies[index])).toBeNull();
    }
  },
);

test("a service is shown with its address, its errors and its own guarantee", async () => {
  const { out } = await glomers(tmpdir(), "workloads", "seq-kv");
  expect(out).toContain('{"src":"n0","dest":"seq-kv","body":{"type":"read"');
  expect(readExamples(out, "error")).toMatchObject([{ code: 20 }, { code: 20 }, { code: 22 }]);
  expect(out).toContain("Guarantee: Sequential");
});

test("the list and the error for an unknown name both name the services", async () => {
  const { out } = await glomers(tmpdir(), "workloads");
  expect(out).toMatch(/^ {2}seq-kv +read, write, cas$/m);
  expect(out).toMatch(/^ {2}kafka +send, poll, commit_offsets, list_committed_offsets$/m);
  const { code, err } = await glomers(tmpdir(), "workloads", "seqkv");
  expect(err).toContain("The services are lin-kv, seq-kv, lww-kv, lin-tso.");
  expect(code).toBe(254);
});
