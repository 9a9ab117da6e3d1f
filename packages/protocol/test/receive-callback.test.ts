import { expect, test } from "vitest";
import { echo } from "../src/index.ts";
import { probe } from "../src/testing/index.ts";

test("as a callback of forEach, receive still refuses a rounded number", async () => {
  const { node, sent } = await probe((node) => {
    node.refuseRoundedNumbers(echo);
    node.on(echo.echo, (request) => ({ echo: request.echo }));
  });
  const messages = [{ src: "c1", dest: node.id, body: { type: "echo", msg_id: 1, echo: 2 ** 60 } }];
  messages.forEach(node.receive, node);
  expect(sent.at(-1)?.body).toMatchObject({ type: "error", code: 12 });
});
