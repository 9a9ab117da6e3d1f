/**
 * Adapts Go's standard library to the simulator, through an overlay. The installed files stay as they are.
 *
 * This file contains the patches that every program needs. Optional patches are in library-features.ts.
 */
import { join } from "node:path";
import { NeedsRealTime } from "@gossip-glomers/engine/data";
import { HOST_CALLS, HOST_EVENTS } from "../run/host-calls.ts";
import { SYNC_PERMISSION_BIT } from "../run/js-globals.ts";
import { addFeatures, listFeatureFiles } from "./library-features.ts";
import { applyPatch, type Patch, readCompiledSources } from "./library-sources.ts";
import type { Overlay } from "./overlay.ts";
import type { GoProject } from "./project.ts";

/** Go 1.21 added `go:wasmimport`, and made the event handler return whether there was an event. */
const WASMIMPORT_MINOR_VERSION = 21;

/**
 * A handler that decodes JSON outgrows Go's default 2 KiB stack several times. Copying the stack and looking
 * up its frames costs a sixth of a typical node's time, so start larger.
 */
const STARTING_STACK_BYTES = 16 * 1_024;

const RUNTIME_SOURCE = `package runtime

var GlomersBeforeExit = func() {}

// GlomersTimerMark points to the calling goroutine's timer mark. The mark is 1 if a timer woke the goroutine,
// directly or through other goroutines. syscall/js resets it to 0 on input, and after a file operation.
var GlomersTimerMark = func() *uintptr { return &glomersSharedMark }

// glomersSharedMark stays 0. It is the fallback if the scheduler could not be patched.
var glomersSharedMark uintptr

func init() {
	startingStackSize = ${STARTING_STACK_BYTES}
}
`;

function listPatches(minorVersion: number): Patch[] {
  const result = minorVersion >= WASMIMPORT_MINOR_VERSION ? "event != eventTimer" : "";
  return [
    {
      file: "syscall/js/func.go",
      declaration: "func handleEvent(",
      statement: `if event := takeEvent(); event != eventCallback { return ${result} }`,
    },
    {
      file: "syscall/fs_js.go",
      declaration: "func Read(fd int, b []byte)",
      statement: "if fd == Stdin { return js.ReadStdin(b), nil }",
    },
    {
      file: "syscall/fs_js.go",
      declaration: "func Write(fd int, b []byte)",
      statement:
        `if fd == Stdout { js.BeforeStream(); return js.CallHost(${HOST_CALLS.writeStdout}, b), nil }; ` +
        `if fd == Stderr { return js.CallHost(${HOST_CALLS.writeStderr}, b), nil }`,
    },
    {
      file: "runtime/stack.go",
      declaration: "func gcComputeStartingStackSize(",
      statement: `if startingStackSize == ${STARTING_STACK_BYTES} { return }`,
    },
    // `Since` and `Until` read only the monotonic clock. Make them call `Now` first, because that call
    // advances the clock. See `GoInstance`.
    { file: "time/time.go", declaration: "func Since(t Time)", statement: "Now()" },
    { file: "time/time.go", declaration: "func Until(t Time)", statement: "Now()" },
    {
      file: "syscall/fs_js.go",
      declaration: "func Open(path string, openmode int,",
      statement: `if openmode&O_SYNC != 0 { openmode &^= O_SYNC; perm |= ${SYNC_PERMISSION_BIT} }`,
    },
    // Seek in the host, because on this target Go's own offset tracking misses O_APPEND writes.
    {
      file: "syscall/fs_js.go",
      declaration: "func Seek(fd int, offset int64, whence int)",
      statement: "if fd > Stderr { return seekInHost(fd, offset, whence) }",
    },
    // Report socket use to the host. On this target Go refuses every connection, and that would look like a
    // bug in the node. Also report listening sockets, such as profiling or metrics endpoints, because only
    // real processes reveal port conflicts.
    {
      file: "net/dial.go",
      declaration: "func (d *Dialer) DialContext(ctx context.Context, network, address string)",
      statement: "return nil, refuseDial(network, address)",
    },
    {
      file: "net/net_fake.go",
      declaration: "func socket(",
      statement: "if raddr != nil { return nil, refuseDial(net, raddr.String()) }; reportListening()",
    },
    // Reject subprocesses explicitly. Otherwise the program would get a misleading error about /dev/null or a
    // pipe.
    {
      file: "os/exec/exec.go",
      declaration: "func (c *Cmd) Start(",
      statement: "return refuseStart(c.Path)",
    },
  ];
}

/**
 * Go 1.21 moved the type descriptors out of `reflect` and exported their fields, so `fields` became `Fields`.
 */
const SHARED_TYPES_MINOR_VERSION = 21;

/**
 * Declares the hooks. They live in `reflect`, because every caller already imports that package. Only an
 * instrumented program overrides the hooks.
 */
function createReflectSource(minorVersion: number): string {
  const field =
    minorVersion >= SHARED_TYPES_MINOR_VERSION
      ? "field := &structure.Fields[i]; return field.Name.Name(), field.Embedded()"
      : "field := &structure.fields[i]; return field.name.name(), field.embedded()";
  return `package reflect

import "unsafe"

var GlomersBeforeRead = func(reader string, container Value) {}

var GlomersBeforeEncode = func(structure Value) {}

var GlomersBorrowsEntries bool

// GlomersMarshalerTypes lists the interfaces that only JSON v2 calls.
var GlomersMarshalerTypes []Type

// GlomersDescribeField allocates nothing, unlike Type.Field.
func GlomersDescribeField(t Type, i int) (name string, isEmbedded bool) {
	structure := (*structType)(unsafe.Pointer(t.common()))
	${field}
}
`;
}

function createHostSource(minorVersion: number): string {
  const directive =
    minorVersion >= WASMIMPORT_MINOR_VERSION ? "//go:wasmimport gojs syscall/js.callHost\n" : "";
  return `package js

import "runtime"

const (
	eventTimer    = ${HOST_EVENTS.timer}
	eventInput    = ${HOST_EVENTS.input}
	eventCallback = ${HOST_EVENTS.callback}
)

${directive}//go:noescape
func callHost(call int, buffer []byte) int

// CallHost calls the simulator, which may read and change the buffer. No other goroutine runs meanwhile.
func CallHost(call int, buffer []byte) int {
	return callHost(call, buffer)
}

// BeforeStream precedes each read of stdin and each write to stdout.
var BeforeStream = func() {}

var inputArrived = make(chan struct{}, 1)

// ReadStdin blocks until there is input. Stdin never ends.
func ReadStdin(buffer []byte) int {
	*runtime.GlomersTimerMark() = 0
	for len(buffer) > 0 {
		BeforeStream()
		if count := callHost(${HOST_CALLS.readStdin}, buffer); count > 0 {
			return count
		}
		<-inputArrived
	}
	return 0
}

// takeEvent returns the reason why the program was resumed, and wakes the reader if there is input.
func takeEvent() int {
	*runtime.GlomersTimerMark() = 0
	event := callHost(${HOST_CALLS.getEvent}, nil)
	if event == eventInput {
		select {
		case inputArrived <- struct{}{}:
		default:
		}
	}
	return event
}
`;
}

const HOST_IMPORT_ASSEMBLY = `#include "textflag.h"

TEXT ·callHost(SB), NOSPLIT, $0
	CallImport
	RET
`;

const FILES_SOURCE = `package syscall

// Only this target capitalizes error texts. Undo that, because programs match "no such file or directory".
func init() {
	for code, text := range errorstr {
		if len(text) > 1 && 'A' <= text[0] && text[0] <= 'Z' && text[1] >= 'a' {
			errorstr[code] = string(rune(text[0]-'A'+'a')) + text[1:]
		}
	}
}

func seekInHost(fd int, offset int64, whence int) (int64, error) {
	file, err := fdToFile(fd)
	if err != nil {
		return 0, err
	}
	position, err := fsCall("lseek", fd, offset, whence)
	if err != nil {
		return 0, err
	}
	// Restart the listing, if the file is a directory.
	file.dirIdx = 0
	return int64(position.Int()), nil
}
`;

const DIAL_SOURCE = `package net

import (
	"errors"
	"syscall/js"
)

func reportListening() {
	js.CallHost(${HOST_CALLS.listen}, nil)
}

func refuseDial(network, address string) error {
	js.CallHost(${HOST_CALLS.dial}, []byte(address))
	return &OpError{Op: "dial", Net: network, Err: errors.New("virtual time has no sockets")}
}
`;

const EXEC_SOURCE = `package exec

import (
	"errors"
	"syscall/js"
)

func refuseStart(path string) error {
	js.CallHost(${HOST_CALLS.startProcess}, []byte(path))
	return &Error{Name: path, Err: errors.New("virtual time has no child processes")}
}
`;

/**
 * Commonly used signals that GOOS=js lacks. We declare them so that programs compile, but never send them.
 */
const SIGNALS = ["SIGHUP", "SIGABRT", "SIGPIPE", "SIGALRM", "SIGUSR1", "SIGUSR2", "SIGCONT", "SIGTSTP"];

const SIGNALS_FILE = "syscall/syscall_js.go";

function createSignalSource(existingSource: string): string {
  const missing = SIGNALS.filter((name) => !existingSource.includes(name));
  const constants = missing.map((name, index) => `const ${name} = SIGTERM + ${index + 1}\n`);
  return `package syscall\n\n${constants.join("")}`;
}

interface PatchedLibrary {
  readonly overlay: Overlay;
  /** The checks and report details that are unavailable with this Go release. */
  readonly losses: readonly string[];
}

/** @throws {NeedsRealTime} if this release of Go does not compile a function that must be patched */
export async function patchStandardLibrary(project: GoProject): Promise<PatchedLibrary> {
  const { version, minorVersion } = project.toolchain;
  const patches = listPatches(minorVersion);
  const files = new Set([SIGNALS_FILE, ...patches.map(({ file }) => file), ...listFeatureFiles()]);
  const original = await readCompiledSources(project, files);
  const { sources, losses } = addFeatures(original);

  const overlay = new Map<string, string>();
  const locate = (file: string): string => join(project.goroot, "src", file);
  const read = (file: string): string => overlay.get(locate(file)) ?? sources.get(file) ?? "";
  for (const [file, text] of sources) {
    if (text !== original.get(file)) overlay.set(locate(file), text);
  }
  for (const patch of patches) {
    const patched = applyPatch(read(patch.file), patch);
    if (patched === null) {
      const reason = `This version of glomers cannot run ${version} in virtual time: it compiles no "${patch.declaration}" in ${locate(patch.file)}.`;
      const advice = "Update glomers, or build the program with go build and pass it to --bin.";
      throw new NeedsRealTime({ cause: "lack", reason }, advice);
    }
    overlay.set(locate(patch.file), patched);
  }

  overlay.set(locate("syscall/js/glomers.go"), createHostSource(minorVersion));
  if (minorVersion < WASMIMPORT_MINOR_VERSION)
    overlay.set(locate("syscall/js/glomers.s"), HOST_IMPORT_ASSEMBLY);
  overlay.set(locate("syscall/glomers.go"), createSignalSource(read(SIGNALS_FILE)));
  overlay.set(locate("syscall/glomers_files.go"), FILES_SOURCE);
  overlay.set(locate("runtime/glomers.go"), RUNTIME_SOURCE);
  overlay.set(locate("reflect/glomers.go"), createReflectSource(minorVersion));
  overlay.set(locate("net/glomers.go"), DIAL_SOURCE);
  overlay.set(locate("os/exec/glomers.go"), EXEC_SOURCE);
  return { overlay, losses };
}
