/** The outputs are those of real runtimes, with shorter paths and fewer frames. */
import { expect, test } from "vitest";
import { findLoggedError, findTraces } from "./stack-trace.ts";

const CASES: readonly (readonly [name: string, stderr: string, message: string, place: string | null])[] = [
  [
    "Go, below the runtime and the standard library",
    `fatal error: all goroutines are asleep - deadlock!

goroutine 1 [sync.Mutex.Lock]:
internal/sync.runtime_SemacquireMutex(0x49e0a0?, 0x70?, 0x55c260?)
\t/opt/go/src/runtime/sema.go:95 +0x25
sync.(*Mutex).Lock(...)
\t/opt/go/src/sync/mutex.go:46
main.main()
\t/me/main.go:8 +0xf7`,
    "fatal error: all goroutines are asleep - deadlock!",
    "/me/main.go:8",
  ],
  [
    "Go, below a dependency, in a package other than main",
    `panic: duplicate message handler for "read" message type

goroutine 1 [running]:
example.org/lib.(*Node).Handle(...)
\t/me/go/pkg/mod/example.org/lib@v0.1.0/node.go:72
counter/internal/server.New()
\t/me/internal/server/server.go:31 +0x12`,
    'panic: duplicate message handler for "read" message type',
    "/me/internal/server/server.go:31",
  ],
  [
    "Go, below the user's copy of the Maelstrom library",
    `panic: no such handler

goroutine 1 [running]:
my-node/maelstrom.(*Node).Handle(...)
\tmaelstrom/node.go:72
main.main()
\tmain.go:12 +0x12`,
    "panic: no such handler",
    "main.go:12",
  ],
  [
    "Rust, where a second panic comes from the poisoned lock",
    `
thread 'worker' (25193) panicked at src/main.rs:1:38:
called \`Option::unwrap()\` on a \`None\` value
thread 'main' (25190) panicked at src/main.rs:40:9:
called \`Result::unwrap()\` on an \`Err\` value: PoisonError { .. }`,
    "called `Option::unwrap()` on a `None` value",
    "src/main.rs:1",
  ],
  [
    "Rust, in the standard library, with a backtrace",
    `thread 'main' panicked at /rustc/5980/library/core/src/time.rs:1245:31:
overflow when subtracting durations
stack backtrace:
   0: __rustc::rust_begin_unwind
             at /rustc/5980/library/std/src/panicking.rs:689:5
   1: node::main
             at ./src/main.rs:2:65`,
    "overflow when subtracting durations",
    "./src/main.rs:2",
  ],
  ["Rust before 1.73", "thread 'main' panicked at 'no peers', src/main.rs:7:5", "no peers", "src/main.rs:7"],
  [
    "Python, in a chain of errors that ends in the standard library",
    `Traceback (most recent call last):
  File "/me/node.py", line 5, in handle
    {}["k"]
KeyError: 'k'

During handling of the above exception, another exception occurred:

Traceback (most recent call last):
  File "/me/node.py", line 9, in <module>
    handle()
  File "/me/node.py", line 3, in take
    return inbox.get_nowait()
           ^^^^^^^^^^^^^^^^^^
  File "/usr/lib/python3.11/queue.py", line 168, in get
    raise Empty
_queue.Empty`,
    "_queue.Empty",
    "/me/node.py:3",
  ],
  [
    "Java, in the root cause",
    `Exception in thread "main" java.lang.RuntimeException: handler failed
\tat Node.main(Node.java:9)
Caused by: java.lang.IndexOutOfBoundsException: Index 1 out of bounds for length 0
\tat java.base/jdk.internal.util.Preconditions.outOfBounds(Preconditions.java:64)
\tat java.base/java.util.ArrayList.get(ArrayList.java:427)
\tat Node.handle(Node.java:2)
\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
\tat jdk.compiler/com.sun.tools.javac.launcher.Main.main(Main.java:132)`,
    "java.lang.IndexOutOfBoundsException: Index 1 out of bounds for length 0",
    "Node.java:2",
  ],
  [
    "Java, where only the wrapping error has a frame of the user's",
    `Exception in thread "main" java.lang.RuntimeException: handler failed
\tat Node.main(Node.java:9)
Caused by: java.util.concurrent.TimeoutException
\tat java.base/java.util.concurrent.FutureTask.get(FutureTask.java:204)
\t... 1 more`,
    "java.util.concurrent.TimeoutException",
    "Node.java:9",
  ],
  [
    "JavaScript, below a built-in function",
    `<anonymous_script>:1
{

SyntaxError: Expected property name or '}' in JSON at position 1 (line 1 column 2)
    at JSON.parse (<anonymous>)
    at handle (/me/node.js:2:33)
    at Interface.emit (node:events:514:20)

Node.js v26.10.0`,
    "SyntaxError: Expected property name or '}' in JSON at position 1 (line 1 column 2)",
    "/me/node.js:2",
  ],
  [
    "Deno, with its line of code below the message",
    `error: Uncaught (in promise) NotCapable: Requires env access to "A"
Deno.env.get("A");
         ^
    at Object.getEnv [as get] (ext:deno_os/30_os.js:1:1291)
    at file:///me/main.ts:2:10`,
    'NotCapable: Requires env access to "A"',
    "/me/main.ts:2",
  ],
  [
    "JavaScript, in a module, with the error's fields after the frames",
    `Error: ENOENT: no such file or directory, open 'state'
    at Object.openSync (node:fs:778:18)
    at read (/me/node_modules/lib/index.js:4:1)
    at async file:///me/node.mjs:3:1 {
  errno: -2
}`,
    "Error: ENOENT: no such file or directory, open 'state'",
    "/me/node.mjs:3",
  ],
  [
    "JavaScript, after a logger's words, below a package in the working directory and the template's helper",
    `ERROR The handler for read from c1 failed: TypeError: no peer
ERROR     at get id (node_modules/lib/dist/chunk.js:4378:33)
ERROR     at send (maelstrom.mjs:12:3)
ERROR     at read (server.ts:5:23)`,
    "TypeError: no peer",
    "server.ts:5",
  ],
  [
    "JavaScript, with a message of several lines, in a folder with spaces and parentheses",
    `AssertionError [ERR_ASSERTION]: Expected values to be strictly equal:

1 !== 2

    at file:///me/my%20node%20(2)/node.mjs:3:8
    at ModuleJob.run (node:internal/modules/esm/module_job:325:25) {`,
    "AssertionError [ERR_ASSERTION]: Expected values to be strictly equal:",
    "/me/my node (2)/node.mjs:3",
  ],
  [
    "JavaScript, with a syntax error",
    `file:///me/node.mjs:2
const = 1;
      ^

SyntaxError: Unexpected token '='
    at compileSourceTextModule (node:internal/modules/esm/utils:346:16)`,
    "SyntaxError: Unexpected token '='",
    "/me/node.mjs:2",
  ],
  [
    "Java, in a package, below a library",
    `Exception in thread "main" com.fasterxml.jackson.core.JsonParseException: Unexpected end-of-input
 at [Source: (String)"{"; line: 1, column: 2]
\tat com.fasterxml.jackson.core.JsonParser._constructError(JsonParser.java:2418)
\tat app//com.me.Node$Handler.lambda$run$0(Node.java:31)`,
    "com.fasterxml.jackson.core.JsonParseException: Unexpected end-of-input",
    "com/me/Node.java:31",
  ],
  [
    "Ruby 3.4, below a gem and a built-in method",
    `/var/lib/gems/3.4.0/gems/store-1.0/lib/store.rb:4:in 'Hash#fetch': key not found: :a (KeyError)
\tfrom <internal:kernel>:168:in 'Kernel#loop'
\tfrom /me/node:7:in 'block in <main>'`,
    "key not found: :a (KeyError)",
    "/me/node:7",
  ],
  [
    "Ruby, with a syntax error",
    "node.rb:1: syntax error, unexpected `end', expecting ')'",
    "syntax error, unexpected `end', expecting ')'",
    "node.rb:1",
  ],
  [
    "Rust, in the library of the user's own crate",
    `thread 'main' panicked at src/lib.rs:2:48:
a body
stack backtrace:
   0: gossip::send
             at ./src/lib.rs:2:48
   1: echo::main
             at ./src/bin/echo.rs:3:37`,
    "a body",
    "src/lib.rs:2",
  ],
  [
    "Python, only in the template's helper",
    `Traceback (most recent call last):
  File "/me/maelstrom.py", line 95, in run
TypeError: Object of type set is not JSON serializable`,
    "TypeError: Object of type set is not JSON serializable",
    null,
  ],
  [
    "Elixir, inside the exit of a linked process",
    `** (EXIT from #PID<0.95.0>) an exception was raised:
    ** (KeyError) key :echoes not found in: %{}
        (elixir 1.14.0) lib/map.ex:318: Map.update!/3
        (stdlib 4.2) proc_lib.erl:240: :proc_lib.init_p_do_apply/3`,
    "** (KeyError) key :echoes not found in: %{}",
    null,
  ],
  ["an error without a stack trace", "starting\nError: no such peer", "Error: no such peer", null],
];

test.each(CASES)("finds the error and the user's frame: %s", (_, stderr, message, place) => {
  const error = findLoggedError(stderr.split("\n"));
  expect(error?.message).toBe(message);
  expect(error?.frame && `${error.frame.file}:${error.frame.line}`).toBe(place);
});

test.each(["got read\nreplied", "sent at 12:30:45", "request\n  at n1"])(
  "finds no error in the log %j",
  (log) => {
    expect(findLoggedError(log.split("\n"))).toBeNull();
  },
);

test.each([
  ["tooling/glomers/dist/launcher.js", "/me/node.js"],
  ["tooling/tester/cli/dist/launcher.js", "/me/node.js"],
  ["tooling/tester/languages/host/dist/server.js", "/me/node.js"],
  // Runs that 0.5.0 stored contain this path.
  ["tooling/workbench/dist/launcher.js", "/me/node.js"],
  // A user's project may also be in a folder named `tooling`.
  ["tooling/nodes/echo/dist/main.js", "/me/tooling/nodes/echo/dist/main.js"],
])("an error thrown in %s is located in %s", (path, file) => {
  const error = findLoggedError([
    "TypeError: no peer",
    `    at send (file:///me/${path}:12:3)`,
    "    at handle (/me/node.js:3:1)",
  ]);
  expect(error?.frame?.file).toBe(file);
});

test("a Python error that set off another inside a library is preferred to it", () => {
  const error = findLoggedError([
    "Traceback (most recent call last):",
    '  File "/me/node.py", line 9, in run',
    "KeyError: 4",
    "",
    "During handling of the above exception, another exception occurred:",
    "",
    "Traceback (most recent call last):",
    '  File "/usr/lib/python3.12/asyncio/threads.py", line 25, in to_thread',
    "asyncio.exceptions.CancelledError",
  ]);
  expect(error).toMatchObject({ message: "KeyError: 4", frame: { file: "/me/node.py", line: 9 } });
});

test("an error with a word of megabytes is read", () => {
  const message = `Error: ${"a".repeat(2_000_000)}`;
  const [trace] = findTraces([message, "    at handle (/app/node.js:3:1)"]);
  expect(trace?.error.frame).toEqual({ file: "/app/node.js", line: 3 });
});
