import { expect, test } from "vitest";
import { echo } from "./generated/contracts.ts";
import type { Journal } from "./journal.ts";
import { probe } from "./testing/probe.ts";

async function startNode() {
  let journal: Journal;
  const node = await probe((self) => {
    self.onInit(() => {
      journal = self.openJournal("log");
    });
    self.on(echo.echo, (request) => ({ echo: request.echo }));
  });
  return { node, getJournal: () => journal, sendMessage: () => node.request("c1", echo.echo, { echo: 1 }) };
}

test("a restart keeps exactly the changes that came before the node's last message", async () => {
  const { node, getJournal, sendMessage } = await startNode();
  getJournal().append("replaced");
  await sendMessage();
  getJournal().replace(["kept"]);
  await sendMessage();
  getJournal().append("revealed");
  await sendMessage();
  getJournal().append("never revealed");
  await node.restart();
  expect(getJournal().recover()).toEqual(["kept", "revealed"]);
  expect(getJournal().recover()).toEqual([]);
});

test("a restart with wipe loses the journal", async () => {
  const { node, getJournal, sendMessage } = await startNode();
  getJournal().append(1);
  await sendMessage();
  await node.restart({ wipe: true });
  expect(getJournal().recover()).toEqual([]);
});

test("a record is saved as it was when it was appended", async () => {
  const { node, getJournal, sendMessage } = await startNode();
  const record = [1];
  getJournal().append(record);
  record.push(2);
  await sendMessage();
  await node.restart();
  expect(getJournal().recover()).toEqual([[1]]);
});

test("a record that is not JSON throws, and changes nothing", async () => {
  const { node, getJournal, sendMessage } = await startNode();
  getJournal().append(1);
  expect(() => getJournal().append(undefined)).toThrow(TypeError);
  expect(() => getJournal().replace([2, undefined])).toThrow(TypeError);
  await sendMessage();
  await node.restart();
  expect(getJournal().recover()).toEqual([1]);
});

test("a journal needs a name, and opens only once and only after init", async () => {
  await probe((self) => expect(() => self.openJournal("log")).toThrow("open it in node.onInit"));
  const { node } = await startNode();
  expect(() => node.node.openJournal("log")).toThrow("already open");
  // @ts-expect-error JavaScript callers can omit the name.
  expect(() => node.node.openJournal()).toThrow("needs a name");
});
