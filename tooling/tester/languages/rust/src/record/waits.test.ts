import { expect, it } from "vitest";
import { findCall } from "./frames.ts";
import { findBlockedThreads, type Waiter } from "./waits.ts";

const END = 10e9;
const LOCK = "std::sys::sync::mutex::futex::Mutex::lock_contended";
const RECEIVE = "std::sync::mpmc::list::Channel<T>::recv";

function waitAt(line: number, callee: string, more: Partial<Waiter> = {}, caller = `f${line}`): Waiter {
  const call = { source: { file: "main.rs", line, text: "" }, caller, callees: ["futex_wait", callee] };
  return {
    call,
    message: line,
    since: 0,
    hasDeadline: false,
    isInCall: false,
    isReader: false,
    queued: [],
    ...more,
  };
}

function list(...waiters: Waiter[]): string[] {
  return findBlockedThreads(waiters, END).map(
    ({ wait, handlers }) => `${handlers.length} ${wait.on} ${wait.source.line}`,
  );
}

it("lists each line at which threads wait for a lock, and last those where they pile up", () => {
  const waiters = [
    waitAt(1, LOCK),
    waitAt(1, LOCK),
    waitAt(2, LOCK, { since: 2 }),
    waitAt(3, LOCK, { since: 1 }),
  ];
  expect(list(...waiters)).toEqual(["1 mutex 3", "1 mutex 2", "2 mutex 1"]);
});

it("lists a wait for a channel only if the thread should be reading stdin, or has sent a request", () => {
  const waiters = [
    waitAt(1, RECEIVE),
    waitAt(2, RECEIVE, { isReader: true }),
    waitAt(3, RECEIVE, { isInCall: true }),
  ];
  expect(list(...waiters)).toEqual(["1 receive 2", "1 receive 3"]);
});

it.each([
  ["has only begun to wait", [waitAt(1, LOCK, { since: END - 1e9 })]],
  ["has a timeout", [waitAt(1, RECEIVE, { isInCall: true, hasDeadline: true })]],
  ["waits for stdin or a Condvar", [waitAt(1, "read", { isReader: true }), waitAt(2, "Condvar::wait")]],
  ["waits for its turn at a shared Receiver", [waitAt(1, LOCK, {}, "work"), waitAt(2, RECEIVE, {}, "work")]],
])("lists no thread that %s", (_, waiters) => {
  expect(list(...waiters)).toEqual([]);
});

it("does not list an idle receiver that waits for the lock inside its channel", () => {
  const receiver = waitAt(2, LOCK, { since: END });
  const call = { ...receiver.call, callees: [...receiver.call.callees, RECEIVE] };
  expect(list(waitAt(1, LOCK), { ...receiver, call })).toEqual(["1 mutex 1"]);
});

it.each([
  ["parking_lot::raw_mutex::RawMutex::lock_slow::h5d1c", ["1 mutex 1"]],
  ["<parking_lot[9c1d]::raw_mutex::RawMutex>::lock_slow", ["1 mutex 1"]],
  ["<parking_lot[9c1d]::raw_rwlock::RawRwLock>::lock_shared_slow", ["1 mutex 1"]],
  ["<std[e282]::sys::sync::mutex::futex::Mutex>::lock_contended", ["1 mutex 1"]],
  ["<std[e282]::sync::mpmc::array::Channel<u8>>::send", ["1 send 1"]],
  ["<std[e282]::sync::Condvar>::wait::<lock_api[7b]::Mutex<parking_lot[9c1d]::raw_mutex::RawMutex, u8>>", []],
])("recognises a wait by its function, under either scheme of mangling: %s", (name, expected) => {
  const waiter = waitAt(1, name);
  const file = { file: "main.rs", text: "" };
  const place = { source: waiter.call.source, file, offset: 0, isInLibrary: false };
  const call = findCall([{ name }, { name: "main", place }]);
  expect(call && list({ ...waiter, call })).toEqual(expected);
});
