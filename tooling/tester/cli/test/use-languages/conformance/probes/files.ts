/** Probes of ordinary file calls. Only isolated nodes have a simulated disk. */
import type { Probe, Subject } from "../probe.ts";

/**
 * Gives a probe an empty folder `dir`, and the path `file` in it. `attempt` turns an error into its code, and
 * `read` returns a file's text.
 */
const PREAMBLE = `
  import fs from "node:fs";
  import fsp from "node:fs/promises";
  import { once } from "node:events";
  const dir = fs.mkdtempSync(process.env.GLOMERS_DATA_DIR + "/");
  const file = dir + "/file";
  const read = (path = file) => fs.readFileSync(path, "utf8");
  async function attempt(...calls) {
    const results = [];
    for (const call of calls) {
      try {
        results.push((await call()) ?? "ok");
      } catch (error) {
        results.push(error.name + " " + error.code);
      }
    }
    return results;
  }`;

const PROBES: Readonly<Record<string, string | Probe>> = {
  "a program can read its own files": `
    return read(new URL("future-node.cjs", import.meta.url));`,
  "writeFileSync accepts strings and every kind of view": `
    const bytes = new Uint8Array([97, 98, 99, 100]);
    const kinds = ["é", Buffer.from("a"), bytes.subarray(1), new Uint16Array(bytes.buffer, 2), new DataView(bytes.buffer, 1, 2)];
    return kinds.map((data) => (fs.writeFileSync(file, data), read()));`,
  "writeFileSync rejects other data, and keeps the file": `
    fs.writeFileSync(file, "old");
    const kinds = [5, {}, ["a"], null, undefined, true, 5n, new ArrayBuffer(1), new String("a")];
    return [await attempt(...kinds.map((data) => () => fs.writeFileSync(file, data))), read()];`,
  "appendFileSync rejects other data, and creates no file": `
    return [await attempt(() => fs.appendFileSync(file, 5), () => fs.appendFileSync(file, ["a"])), fs.existsSync(file)];`,
  "writeSync rejects other data": `
    const fd = fs.openSync(file, "w");
    return attempt(...[5, {}, ["a"], undefined].map((data) => () => fs.writeSync(fd, data)));`,
  "writeSync takes a range, a position and an encoding": `
    const fd = fs.openSync(file, "w");
    const bytes = Buffer.from("abcdef");
    const counts = [fs.writeSync(fd, bytes, 1, 3), fs.writeSync(fd, bytes, { offset: 4 }), fs.writeSync(fd, "58", 0, "hex")];
    return [counts, fs.writeSync(fd, bytes, 5, "1"), fs.writeSync(fd, bytes, 0, null, 8), read()];`,
  "writeSync rejects a bad range": `
    const fd = fs.openSync(file, "w");
    const ranges = [[-1], [4], [1.5], ["utf8"], [0, 4], [0, -1], [0, NaN]];
    return attempt(...ranges.map((range) => () => fs.writeSync(fd, Buffer.from("abc"), ...range)));`,
  "readSync advances only without a position": `
    fs.writeFileSync(file, "abcdef");
    const fd = fs.openSync(file);
    const bytes = Buffer.alloc(6, "-");
    const counts = [fs.readSync(fd, bytes, 0, 2, 4), fs.readSync(fd, bytes, 2, 2, null), fs.readSync(fd, bytes, { offset: 4, position: 5n })];
    return [counts, String(bytes), fs.readFileSync(fd, "utf8"), fs.readSync(fd, bytes)];`,
  "readSync rejects a bad buffer": `
    const fd = fs.openSync(file, "w+");
    fs.writeSync(fd, "abc");
    return attempt(() => fs.readSync(fd, "abc", 0, 1, 0), () => fs.readSync(fd, [], 0, 1, 0), () => fs.readSync(fd, Buffer.alloc(1), 0, 2, 0));`,
  "encodings apply in both directions": `
    fs.writeFileSync(file, "6869", "hex");
    fs.appendFileSync(file, "IQ==", { encoding: "base64" });
    return [read(), fs.readFileSync(file, { encoding: "hex" }), Buffer.isBuffer(fs.readFileSync(file, null))];`,
  "bad options are rejected": `
    fs.writeFileSync(file, "old");
    const options = ["utf9", 5, { encoding: "utf9" }, { flag: "rw" }];
    return [await attempt(...options.map((each) => () => fs.writeFileSync(file, "new", each))), await attempt(() => read(file), () => fs.readFileSync(file, "utf9"))];`,
  "an undefined flag is the default": `
    fs.writeFileSync(file, "a", { flag: undefined });
    fs.appendFileSync(file, "b", { flag: undefined });
    return read();`,
  "flags decide what a descriptor may do": `
    const results = [];
    for (const flags of ["r", "r+", "w", "w+", "a", "a+", "wx", "ax", "as", "rs+", "rw", "rx", "", null]) {
      fs.writeFileSync(file, "old");
      let fd;
      const open = () => void (fd = fs.openSync(file, flags));
      results.push(await attempt(open, () => fs.writeSync(fd, "x"), () => fs.readSync(fd, Buffer.alloc(9), 0, 9, 0), read));
    }
    return results;`,
  "a bad descriptor is rejected": `
    const closed = fs.openSync(file, "w");
    fs.closeSync(closed);
    const calls = [fs.closeSync, fs.fsyncSync, fs.fstatSync, (fd) => fs.writeSync(fd, "a")];
    return attempt(...[closed, undefined, file, {}, -1].flatMap((fd) => calls.map((call) => () => call(fd))));`,
  "a bad path is rejected": `
    const calls = [fs.readFileSync, fs.statSync, fs.mkdirSync, fs.unlinkSync, (path) => fs.renameSync(path, file)];
    return attempt(...[undefined, null, {}, file + "\\0"].flatMap((path) => calls.map((call) => () => call(path))));`,
  "an empty path does not exist": `
    return attempt(() => fs.readFileSync(""), () => fs.writeFileSync("", "a"), () => fs.existsSync(""));`,
  "a path may be a URL or a buffer": `
    import { pathToFileURL } from "node:url";
    fs.writeFileSync(pathToFileURL(file + " #é"), "a");
    return read(Buffer.from(file + " #é"));`,
  "existsSync never throws": `
    return [dir, file, undefined, null, 5, {}, dir + "\\0"].map((path) => fs.existsSync(path));`,
  "errors have a code, a number, a call and a path": `
    const error = await fsp.readFile(file).catch((thrown) => thrown);
    return [error instanceof Error, error.code, error.errno, error.syscall, error.path === file];`,
  "files and directories are not interchangeable": `
    fs.writeFileSync(file, "");
    return attempt(() => read(dir), () => fs.writeFileSync(dir, ""), () => fs.readdirSync(file), () => fs.rmdirSync(dir),
      () => fs.rmSync(dir), () => fs.mkdirSync(dir), () => fs.writeFileSync(file + "/a", ""), () => fs.accessSync(dir + "/a"));`,
  "a recursive mkdir returns the first directory that it created": `
    fs.writeFileSync(file, "");
    const mkdir = (path) => () => fs.mkdirSync(path, { recursive: true })?.slice(dir.length);
    return attempt(mkdir(dir + "/a/b"), mkdir(dir + "/a/b"), mkdir(dir + "/a/c"), mkdir(file), mkdir(file + "/a"));`,
  "rm removes a tree, and may ignore a missing path": `
    fs.mkdirSync(dir + "/a/b", { recursive: true });
    fs.writeFileSync(dir + "/a/b/c", "");
    const removals = [() => fs.rmSync(dir + "/a", { recursive: true }), () => fs.rmSync(file), () => fs.rmSync(file, { force: true })];
    return [await attempt(...removals), fs.readdirSync(dir)];`,
  "rename replaces, and copyFile may refuse to": `
    fs.writeFileSync(file, "a");
    fs.writeFileSync(dir + "/other", "b");
    const copy = () => fs.copyFileSync(file, dir + "/other", fs.constants.COPYFILE_EXCL);
    return attempt(copy, () => fs.renameSync(dir + "/other", file), copy, () => read(dir + "/other"), () => fs.renameSync(file));`,
  "truncate shortens and pads": `
    fs.writeFileSync(file, "abc");
    return [2, 4, -1, undefined].map((size) => (fs.truncateSync(file, size), read()));`,
  "Stats has the members of Node's": `
    fs.writeFileSync(file, "abc");
    return [fs.statSync(file), fs.statSync(file, { bigint: true })].map((stats) => {
      const members = [];
      for (const key in stats) members.push(key + " " + typeof stats[key]);
      return members.sort();
    });`,
  "Stats describes a file and a directory": `
    fs.writeFileSync(file, "abc");
    const stats = await fsp.stat(file);
    const kinds = [stats, fs.lstatSync(dir), fs.statSync(dir, { bigint: true })].map((each) => [each.isFile(), each.isDirectory(), each.isFIFO()]);
    return [kinds, stats instanceof fs.Stats, stats.size, stats.nlink, stats.mtime instanceof Date, fs.statSync(dir + "/a", { throwIfNoEntry: false })];`,
  "Dirent has the members of Node's": `
    fs.writeFileSync(file, "");
    fs.mkdirSync(dir + "/sub");
    return fs.readdirSync(dir, { withFileTypes: true }).map((entry) => [
      Object.keys(entry), Object.getOwnPropertyNames(Object.getPrototypeOf(entry)), entry instanceof fs.Dirent,
      entry.name, entry.parentPath === dir, entry.isFile(), entry.isDirectory(), entry.isSocket(),
    ]);`,

  "a callback runs later, with its results": `
    const call = (name, ...args) => new Promise((resolve) => fs[name](...args, (...results) => resolve(results)));
    const [, fd] = await call("open", file, "w+");
    const written = await call("write", fd, "abc");
    const [, count, bytes] = await call("read", fd, { position: 1 });
    const [error] = await call("stat", dir + "/a");
    return [written, count, bytes.toString("utf8", 0, count), await call("readFile", file, "utf8"), error.code, await call("exists", undefined)];`,
  "a callback function throws at once for bad arguments": `
    const ignore = () => {};
    return attempt(() => fs.writeFile(file, 5, ignore), () => fs.appendFile(file, ["a"], ignore), () => fs.readFile(undefined, ignore),
      () => fs.writeFile(file, "a"), () => fs.fsync(undefined, ignore), () => fs.open(file, "rw", ignore));`,
  "promisify gives the documented results": `
    import { promisify } from "node:util";
    const fd = await promisify(fs.open)(file, "w+");
    const { bytesRead } = await promisify(fs.read)(fd, Buffer.alloc(1), 0, 1, 0);
    return [bytesRead, await promisify(fs.write)(fd, "abc"), await promisify(fs.exists)(file)];`,

  "promises write iterables and streams": `
    import { Readable } from "node:stream";
    await fsp.writeFile(file, "old");
    await fsp.writeFile(file, ["a", Buffer.from("b")]);
    await fsp.appendFile(file, new Set(["63"]), "hex");
    await fsp.appendFile(file, (async function* () { yield "d"; await sleep(1); yield "e"; })());
    await fsp.writeFile(file, Readable.from(["f", "g"]), { flag: "a" });
    return read();`,
  "promises reject other data": `
    await fsp.writeFile(file, "old");
    const results = await attempt(...[5, {}, null, undefined].map((data) => () => fsp.writeFile(file, data)), read);
    return [results, await attempt(() => fsp.writeFile(file, [1, 2]))];`,
  "promises take a handle, but no descriptor": `
    const handle = await fsp.open(file, "w+");
    const results = await attempt(() => fsp.writeFile(handle, "a"), () => fsp.appendFile(handle, ["b"]), () => fsp.readFile(handle, "utf8"),
      () => fsp.readFile(handle.fd), () => fsp.stat(handle), read);
    await handle.close();
    return results;`,
  "fs and fs/promises export the same names as Node's": `
    return [Object.keys(fs).sort(), Object.keys(fsp).sort(), fs.promises.readFile === fsp.readFile, fsp.constants.O_RDWR];`,
  "an aborted signal prevents a write": `
    const signal = AbortSignal.abort();
    return attempt(() => fsp.writeFile(file, "a", { signal }), () => fs.existsSync(file), () => fsp.readFile(file, { signal }));`,

  "FileHandle has the members of Node's": `
    const handle = await fsp.open(file, "w");
    await handle.close();
    const names = "appendFile chmod chown close createReadStream createWriteStream datasync emit fd on once read readableWebStream readFile readLines readv stat sync truncate utimes write writeFile writev pull pullSync writer";
    return [...names.split(" "), Symbol.asyncDispose].map((name) => typeof handle[name]);`,
  "a handle reads and writes": `
    const handle = await fsp.open(file, "w+");
    const written = await handle.write("abc");
    await handle.writeFile(["d", "e"]);
    await handle.appendFile("f");
    await handle.truncate(5);
    await Promise.all([handle.sync(), handle.datasync()]);
    const { bytesRead, buffer } = await handle.read({ position: 1 });
    const results = [written, buffer.toString("utf8", 0, bytesRead), (await handle.stat()).size, (await handle.read()).bytesRead];
    return [results, await attempt(() => handle.write(5), () => handle.writeFile(5), () => handle.close())];`,
  "a closed handle may only be closed again": `
    const handle = await fsp.open(file, "w");
    let closeCount = 0;
    handle.on("close", () => (closeCount += 1));
    await Promise.all([handle.close(), handle.close()]);
    const calls = ["close", "sync", "stat", "readFile"].map((name) => () => handle[name]());
    return [await attempt(...calls, () => handle.write("a")), handle.fd, closeCount];`,
  "a handle's close works as a callback": `
    const handle = await fsp.open(file, "w");
    await handle.sync().finally(handle.close);
    return handle.fd;`,
  "a read's length may be a numeric string": `
    fs.writeFileSync(file, "abcd");
    return fs.readSync(fs.openSync(file, "r"), Buffer.alloc(4), 0, "2", 0);`,
  "close waits for pending calls": `
    const counts = [];
    for (let round = 0; round < 20; round += 1) {
      const handle = await fsp.open(file, "a");
      const writing = handle.write("a");
      await handle.close();
      counts.push((await writing).bytesWritten);
    }
    return counts;`,
  "await using closes a handle": {
    code: `
      let closed;
      {
        await using handle = await fsp.open(file, "w");
        await handle.writeFile("a");
        closed = handle;
      }
      return [closed.fd, read()];`,
  },
  "readLines closes its handle, unless it is told not to": `
    fs.writeFileSync(file, "a\\r\\nb\\nc");
    const handle = await fsp.open(file, "a+");
    const lines = [];
    for await (const line of handle.readLines({ autoClose: false })) lines.push(line);
    await handle.write("d");
    const closing = once(handle, "close");
    for await (const line of handle.readLines({ start: 3 })) lines.push(line);
    await closing;
    return lines;`,
  "a handle's other methods work, or are refused": {
    refusedBy: ["isolated"],
    code: `
      const handle = await fsp.open(file, "w");
      try {
        return (await handle.writev([Buffer.from("a")])).bytesWritten;
      } finally {
        await handle.close();
      }`,
  },

  "streams copy a range of a file": `
    import { pipeline } from "node:stream/promises";
    fs.writeFileSync(file, "abcdef");
    await pipeline(fs.createReadStream(file, { start: 1, end: 4, highWaterMark: 2 }), fs.createWriteStream(dir + "/copy"));
    await pipeline(["g", "h"], fs.createWriteStream(dir + "/copy", { flags: "a", flush: true }));
    return read(dir + "/copy");`,
  "streams report errors": `
    const [error] = await once(fs.createReadStream(file), "error");
    const stream = fs.createWriteStream(dir + "/other");
    return [error.code, await attempt(() => stream.write(5), () => void stream.end())];`,
  "closing a handle ends its streams, and loses no data": `
    const writer = await fsp.open(file, "w");
    const stream = writer.createWriteStream();
    for (let line = 0; line < 20; line += 1) stream.write(line + "\\n");
    await writer.close();
    const reader = await fsp.open(file);
    for await (const line of reader.readLines({ highWaterMark: 4 })) if (line === "2") break;
    await reader.close();
    await sleep(5);
    return read();`,
  "streams use a handle, and close it": `
    const writer = await fsp.open(file, "w");
    await once(writer.createWriteStream().end("abc"), "close");
    const reader = await fsp.open(file);
    const chunks = await fs.createReadStream("", { fd: reader, encoding: "utf8" }).toArray();
    await reader.close();
    return [chunks, writer.fd];`,

  "an open file survives its renaming and its removal": `
    const fd = fs.openSync(file, "a+");
    fs.writeSync(fd, "a");
    fs.renameSync(file, dir + "/old");
    fs.writeFileSync(file, "new");
    fs.writeSync(fd, "b", 0);
    const renamed = read(dir + "/old");
    fs.unlinkSync(dir + "/old");
    fs.writeSync(fd, "c");
    const { size, nlink } = fs.fstatSync(fd);
    return [renamed, read(), size, nlink, fs.readdirSync(dir)];`,
  "a file is replaced durably through a temporary file": `
    const { O_CREAT, O_DIRECTORY, O_EXCL, O_RDONLY, O_WRONLY } = fs.constants;
    const handle = await fsp.open(file + ".tmp", O_WRONLY | O_CREAT | O_EXCL, 0o600);
    await handle.writeFile("state", { flush: true });
    await handle.close();
    await fsp.rename(file + ".tmp", file);
    const folder = await fsp.open(dir, O_RDONLY | O_DIRECTORY);
    await folder.sync();
    const isDirectory = (await folder.stat()).isDirectory();
    await folder.close();
    return [read(), isDirectory, await attempt(() => void fs.openSync(file, O_RDONLY | O_DIRECTORY))];`,
  "a write updates the modification time": `
    fs.writeFileSync(file, "a");
    const before = fs.statSync(file);
    await sleep(100);
    fs.appendFileSync(file, "b");
    const after = fs.statSync(file);
    return [after.mtimeMs - before.mtimeMs >= 50, Math.abs(after.mtime - Date.now()) < 60000, after.ino === before.ino];`,
  "a directory can be renamed, but not into itself": `
    fs.mkdirSync(dir + "/a/b", { recursive: true });
    fs.writeFileSync(dir + "/a/b/log", "x");
    await fsp.rename(dir + "/a", dir + "/c");
    return [await fsp.readdir(dir), read(dir + "/c/b/log"), await attempt(() => fs.renameSync(dir + "/c", dir + "/c/b/d"), () => fs.rmdirSync(dir + "/c"))];`,
  "a recursive readdir works, or is refused": {
    refusedBy: ["isolated"],
    code: `
      fs.mkdirSync(dir + "/a/b", { recursive: true });
      return (await fsp.readdir(dir, { recursive: true })).sort();`,
  },
  "writevSync works, or is refused": {
    refusedBy: ["isolated"],
    code: 'return [fs.writevSync(fs.openSync(file, "w"), [Buffer.from("a"), Buffer.from("b")]), read()];',
  },
  "truncating a torn record leaves the descriptor's position": `
    const fd = fs.openSync(file, "w+");
    fs.writeSync(fd, "ab\\ncd");
    fs.ftruncateSync(fd, 3);
    fs.fdatasyncSync(fd);
    fs.writeSync(fd, "e");
    const appender = fs.openSync(file, "a");
    fs.ftruncateSync(fd, 4);
    fs.writeSync(appender, "f");
    return [read(), fs.readFileSync(fd, "utf8")];`,
  "a write stream reports its progress": `
    fs.writeFileSync(file, "abcdef");
    const stream = fs.createWriteStream(file, { flags: "r+", start: 2 });
    const events = [stream.pending];
    for (const name of ["open", "ready", "finish", "close"]) stream.on(name, () => events.push(name));
    await new Promise((resolve) => stream.write("XY", resolve));
    fs.fsyncSync(stream.fd);
    await new Promise((resolve) => stream.close(resolve));
    return [events, stream.bytesWritten, stream.path === file, stream.pending, read()];`,
};

function addPreamble(entry: string | Probe): Probe {
  const probe = typeof entry === "string" ? { code: entry } : entry;
  return { ...probe, code: `${PREAMBLE}\n${probe.code}` };
}

export const FILES: Subject = {
  hosts: ["isolated"],
  probes: Object.fromEntries(Object.entries(PROBES).map(([title, entry]) => [title, addPreamble(entry)])),
};
