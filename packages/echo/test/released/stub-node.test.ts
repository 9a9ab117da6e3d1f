// Holds since release 72f272a6a.

import { server } from "@gossip-glomers/echo";
import { expect, test, vi } from "vitest";

test.each([{}, { refuseRoundedNumbers: undefined }])(
  "the server accepts a test double with serve and %o",
  (rest) => {
    const serve = vi.fn();
    Reflect.apply(server, undefined, [{ serve, ...rest }]);
    expect(serve).toHaveBeenCalledOnce();
  },
);
