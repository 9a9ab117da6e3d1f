import { workloadContracts } from "@gossip-glomers/protocol/internal";
import { expect, test } from "vitest";
import { REQUESTS } from "./requests.ts";

test.each(Object.entries(workloadContracts))(
  "the examples of %s cover its protocol, and obey it",
  (workload, contract) => {
    const requests = new Map(Object.entries(REQUESTS)).get(workload) ?? [];
    expect(requests.map(({ type }) => type).sort()).toEqual(Object.keys(contract).sort());
    for (const { type, fields, reply } of requests) {
      const payload = Object.fromEntries(fields.map(({ name, example }) => [name, example]));
      expect(contract[type]?.checkRequest?.({ type, msg_id: 1, ...payload })).toBeNull();
      expect(contract[type]?.checkReply?.({ type: `${type}_ok`, in_reply_to: 1, ...reply })).toBeNull();
    }
  },
);
