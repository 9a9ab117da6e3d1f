/** The commands that a report suggests accept the options that it has put in them. */
import { splitShellWords } from "@gossip-glomers/engine";
import { expect, it } from "vitest";
import { fixture, glomers, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

it.each([
  "test -w broadcast --node-count 3 --time-limit 5 --nemesis partition --nemesis-interval 1 --seed 1 --verbose",
  "challenges 3c --seed 1",
  "sweep -w broadcast --seeds 3 --max-failures 1 --time-limit 3 --budget 1",
])("every command that the report of `%s` suggests runs", async (line) => {
  const { path } = createDirectory();
  const words = [...line.split(" "), "--module", fixture("send-once.mjs")];
  const { out } = await glomers(path, ...words);
  const commands = [
    ...out
      .replace(/ \\\n\s*/g, " ")
      .matchAll(/(?<!")\bglomers ((?:test|check|challenges|sweep|shrink) .*)$/gm),
  ];
  expect(commands.length).toBeGreaterThan(0);
  for (const [, command = ""] of commands) {
    const { code, err } = await glomers(path, ...splitShellWords(command));
    expect({ command, code, err }).toMatchObject({ command, code: 1 });
  }
});
