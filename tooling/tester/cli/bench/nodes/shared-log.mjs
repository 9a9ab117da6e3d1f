// A log for challenge 5b: each record has a key in lin-kv, and the send that creates that key owns the offset.
import { KEY_DOES_NOT_EXIST, linKv, PRECONDITION_FAILED, serve } from "./maelstrom.mjs";

/** For each key, no offset below this one is free. */
const nextOffsets = new Map();

function takeOffset(key) {
  const offset = nextOffsets.get(key) ?? 0;
  nextOffsets.set(key, offset + 1);
  return offset;
}

function nameRecord(key, offset) {
  return `record ${key} ${offset}`;
}

async function readIfExists(key) {
  try {
    return await linKv.read(key);
  } catch (error) {
    if (error.code !== KEY_DOES_NOT_EXIST) throw error;
    return null;
  }
}

serve({
  async send({ key, msg }) {
    for (;;) {
      // Two sends of one node may claim neighbouring offsets in either order. A poll stops at the gap.
      const offset = takeOffset(key);
      try {
        await linKv.cas(nameRecord(key, offset), "free", msg, { createIfNotExists: true });
        return { type: "send_ok", offset };
      } catch (error) {
        if (error.code !== PRECONDITION_FAILED) throw error;
      }
    }
  },
  async poll({ offsets }) {
    const msgs = {};
    for (const [key, first] of Object.entries(offsets)) {
      for (let offset = first; ; offset++) {
        const msg = await readIfExists(nameRecord(key, offset));
        if (msg === null) break;
        msgs[key] ??= [];
        msgs[key].push([offset, msg]);
      }
    }
    return { type: "poll_ok", msgs };
  },
  async commit_offsets({ offsets }) {
    for (const [key, offset] of Object.entries(offsets)) await linKv.write(`committed ${key}`, offset);
    return { type: "commit_offsets_ok" };
  },
  async list_committed_offsets({ keys }) {
    const offsets = {};
    for (const key of keys) {
      const offset = await readIfExists(`committed ${key}`);
      if (offset !== null) offsets[key] = offset;
    }
    return { type: "list_committed_offsets_ok", offsets };
  },
});
