/** A node that saves each broadcast in a journal. */
import { broadcast, type Json } from "@gossip-glomers/protocol";
import { runServer } from "@gossip-glomers/protocol/stdio";

runServer((node) => {
  node.onInit(() => {
    const journal = node.openJournal<Json>("values");
    const messages = journal.recover();
    node.on(broadcast.broadcast, ({ message }) => {
      journal.append(message);
      messages.push(message);
    });
    node.on(broadcast.read, () => ({ messages }));
  });
});
