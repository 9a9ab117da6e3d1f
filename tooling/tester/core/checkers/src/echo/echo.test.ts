import { EdnList, runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { sequentialHistory } from "../../test/script.ts";
import { checkEcho } from "./echo.ts";

const reply = (text: string) => ({ type: "echo_ok", echo: text, in_reply_to: 1 });

describe("checkEcho", () => {
  test("accepts correct echoes and ignores indeterminate operations", () => {
    const run = runOfHistory(
      sequentialHistory([
        ["echo", "a", "ok", reply("a")],
        ["echo", "b", "info", "b"],
      ]),
    );
    expect(checkEcho(run)).toStrictEqual({
      valid: true,
      result: { errors: new EdnList([]) },
      analysis: { kind: "echo", wrong: [] },
    });
  });

  test("reports a wrong echo with what was sent and what came back", () => {
    const history = sequentialHistory([
      ["echo", "a", "ok", reply("a")],
      ["echo", "b", "ok", reply("b!")],
    ]);
    expect(checkEcho(runOfHistory(history))).toStrictEqual({
      valid: false,
      result: { errors: new EdnList([["Expected a message with :echo", "b", "But received", reply("b!")]]) },
      analysis: { kind: "echo", wrong: [{ invocation: history[2], completion: history[3] }] },
    });
  });

  test("counts a definite error as a wrong echo", () => {
    expect(checkEcho(runOfHistory(sequentialHistory([["echo", "a", "fail", "a"]]))).valid).toBe(false);
  });

  test("rejects any one changed reply of a valid history", async () => {
    await fc.assert(
      fc.property(fc.array(fc.string(), { minLength: 1 }), fc.nat(), fc.string(), (texts, at, wrongText) => {
        const changed = at % texts.length;
        fc.pre(texts[changed] !== wrongText);
        const history = (change: boolean) =>
          sequentialHistory(
            texts.map((text, step) => [
              "echo",
              text,
              "ok",
              reply(change && step === changed ? wrongText : text),
            ]),
          );
        expect(checkEcho(runOfHistory(history(false))).valid).toBe(true);
        expect(checkEcho(runOfHistory(history(true))).valid).toBe(false);
      }),
    );
  });
});
