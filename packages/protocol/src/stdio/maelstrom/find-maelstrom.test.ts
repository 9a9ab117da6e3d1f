import { expect, test } from "vitest";
import { isMaelstromCommand } from "./find-maelstrom.ts";

test.each([
  "java -Djava.awt.headless=true -jar /opt/maelstrom/lib/maelstrom.jar test -w echo",
  "/Users/a b/jdk-21/bin/java -jar /Users/a b/maelstrom/lib/maelstrom.jar test",
  "java -jar target/maelstrom-0.2.4-standalone.jar test",
  "java -cp src:lib/* clojure.main -m maelstrom.core test",
  "java -classpath src -Dmaelstrom.version=0.2.5-SNAPSHOT clojure.main -i /tmp/form-init1.clj",
])("%s is Maelstrom", (command) => {
  expect(isMaelstromCommand(command)).toBe(true);
});

test.each([
  "java -jar /home/me/maelstrom/my-tester.jar",
  "bash -c java -jar maelstrom.jar test; node --test",
  "node maelstrom.core.js",
])("%s is not Maelstrom", (command) => {
  expect(isMaelstromCommand(command)).toBe(false);
});
