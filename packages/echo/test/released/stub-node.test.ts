// Holds since release 72f272a6a.

import { server } from "@gossip-glomers/echo";
import { expect, test, vi } from "vitest";

test("the server accepts a stub that has only serve", () => {
  const serve = vi.fn();
  Reflect.apply(server, undefined, [{ serve }]);
  expect(serve).toHaveBeenCalledOnce();
});
