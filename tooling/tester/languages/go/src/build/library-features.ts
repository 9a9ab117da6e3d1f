/**
 * The checks and explanations that depend on Go standard library internals. If a Go release changes those
 * internals, the program still runs, and the user is told what is not tested.
 */
import { applyPatch, type LibrarySources, type Patch } from "./library-sources.ts";

/** A piece of the library's source that our code relies on. */
interface Assumption {
  readonly file: string;
  readonly text: string;
}

/**
 * A feature's implementation for one version of Go's standard library. We apply either all of its changes or
 * none.
 */
interface Variant {
  readonly patches?: readonly Patch[];
  readonly assumptions?: readonly Assumption[];
  /** The contents of files to add, keyed by path relative to GOROOT/src. */
  readonly additions?: Readonly<Record<string, string>>;
}

interface Feature {
  /** Says what the user loses if no variant fits. */
  readonly loss: string;
  readonly variants: readonly Variant[];
}

const JSON_V1 = "encoding/json/encode.go";

/**
 * With GOEXPERIMENT=jsonv2, encoding/json delegates to these two files. `JSON_V2_ANY` contains the fast paths
 * for `any`.
 */
const JSON_V2 = "encoding/json/v2/arshal_default.go";
const JSON_V2_ANY = "encoding/json/v2/arshal_any.go";

const MARSHAL_CLOSURE =
  "fncs.marshal = func(enc *jsontext.Encoder, va addressableValue, mo *jsonopts.Struct)";

const JSON_V2_SOURCE = `package json

import (
	"encoding"
	"reflect"
)

func init() {
	reflect.GlomersMarshalerTypes = []reflect.Type{
		reflect.TypeFor[MarshalerTo](),
		reflect.TypeFor[encoding.TextAppender](),
	}
}
`;

function callReadHook(container: string): string {
  return `reflect.GlomersBeforeRead("encoding/json", ${container})`;
}

/** See instrumenter/hooks/reflection.go. */
const JSON_RACES: Feature = {
  loss: "races through encoding/json are not checked",
  variants: [
    {
      patches: [
        {
          file: JSON_V1,
          declaration: "func (me mapEncoder) encode(e *encodeState, v reflect.Value,",
          statement: callReadHook("v"),
        },
        {
          file: JSON_V1,
          declaration: "func (se sliceEncoder) encode(e *encodeState, v reflect.Value,",
          statement: callReadHook("v"),
        },
      ],
    },
    {
      patches: [
        {
          file: JSON_V2,
          declaration: "func makeMapArshaler(",
          closure: MARSHAL_CLOSURE,
          statement: callReadHook("va.Value"),
        },
        {
          file: JSON_V2,
          declaration: "func makeSliceArshaler(",
          closure: MARSHAL_CLOSURE,
          // Skip the hook if custom marshalers are set, because they may take a lock before reading an
          // element.
          statement: `if mo.Marshalers == nil { ${callReadHook("va.Value")} }`,
        },
        {
          file: JSON_V2_ANY,
          declaration: "func marshalObjectAny(enc *jsontext.Encoder, obj map[string]any,",
          statement: callReadHook("reflect.ValueOf(obj)"),
        },
        {
          file: JSON_V2_ANY,
          declaration: "func marshalArrayAny(enc *jsontext.Encoder, arr []any,",
          statement: callReadHook("reflect.ValueOf(arr)"),
        },
      ],
      assumptions: [
        { file: JSON_V2, text: "mo.Marshalers != nil" },
        { file: JSON_V2_ANY, text: '"reflect"' },
      ],
      additions: { "encoding/json/v2/glomers.go": JSON_V2_SOURCE },
    },
  ],
};

const FMT_RACES: Feature = {
  loss: "races through fmt are not checked",
  variants: [
    {
      patches: [
        {
          file: "internal/fmtsort/sort.go",
          declaration: "func Sort(mapValue reflect.Value)",
          statement: 'reflect.GlomersBeforeRead("fmt", mapValue)',
        },
      ],
      assumptions: [{ file: "fmt/print.go", text: "fmtsort.Sort(" }],
    },
  ],
};

/** See `isBlockedOnMutex` in instrumenter/hooks/deadlocks.go. */
const DEADLOCKS: Feature = {
  loss: "deadlocks are not checked",
  variants: [
    { assumptions: [{ file: "runtime/sema.go", text: "goparkunlock(&root.lock, waitReasonSemacquire," }] },
    {
      assumptions: [
        { file: "runtime/runtime2.go", text: '"sync.Mutex.Lock",' },
        { file: "runtime/runtime2.go", text: '"sync.RWMutex.Lock",' },
        { file: "runtime/runtime2.go", text: '"sync.RWMutex.RLock",' },
      ],
    },
  ],
};

/** See run/reader-style.ts. */
const READERS: readonly Feature[] = [
  {
    loss: "messages that bufio reads together may not be matched to their handlers",
    variants: [
      {
        assumptions: [
          { file: "bufio/scan.go", text: "*Scanner) Scan(" },
          { file: "bufio/bufio.go", text: "*Reader) fill(" },
        ],
      },
    ],
  },
  {
    loss: "messages that a json.Decoder reads together may not be matched to their handlers",
    variants: [
      { assumptions: [{ file: "encoding/json/stream.go", text: "*Decoder) refill(" }] },
      { assumptions: [{ file: "encoding/json/jsontext/decode.go", text: "*decoderState) fetch(" }] },
    ],
  },
];

/** See record/process-recorder.ts for how the timer mark is used. */
const TIMER_MARK_SOURCE = `package runtime

// This target has no race detector, so that detector's field is free to hold the mark.
func init() {
	GlomersTimerMark = func() *uintptr { return &getg().racectx }
}

// The scheduler runs timers between goroutines, so a timer's wakeup has no waker.
func glomersInheritTimerMark(woken *g) {
	if waker := getg().m.curg; waker != nil {
		woken.racectx = waker.racectx
	} else {
		woken.racectx = 1
	}
}
`;

/** See instrumenter/hooks/recording.go. */
const RECORDING: readonly Feature[] = [
  {
    loss: "reports may list a timer's lines under a message that arrived at the same time",
    variants: ["_p_", "pp"].map((processor) => ({
      patches: [
        {
          file: "runtime/proc.go",
          declaration: `func runqput(${processor} *p, gp *g,`,
          statement: "glomersInheritTimerMark(gp)",
        },
      ],
      assumptions: [{ file: "runtime/proc.go", text: "newg.racectx = racegostart(" }],
      additions: { "runtime/glomers_timers.go": TIMER_MARK_SOURCE },
    })),
  },
  {
    loss: "reports do not show that a goroutine has ended",
    variants: [
      {
        patches: [
          { file: "runtime/proc.go", declaration: "func goexit1(", statement: "GlomersBeforeExit()" },
        ],
      },
    ],
  },
  {
    loss: "reports do not name the unexported fields that JSON leaves out",
    variants: [
      {
        patches: [
          {
            file: JSON_V1,
            declaration: "func (se structEncoder) encode(e *encodeState, v reflect.Value,",
            statement: "reflect.GlomersBeforeEncode(v)",
          },
        ],
      },
      {
        patches: [
          {
            file: JSON_V2,
            declaration: "func makeStructArshaler(",
            closure: MARSHAL_CLOSURE,
            statement: "reflect.GlomersBeforeEncode(va.Value)",
          },
        ],
      },
    ],
  },
  {
    // Without this patch, iterating over a map by reflection allocates a copy of each entry. Those
    // allocations would change the recorded run.
    loss: "reports may lack the lines that ran",
    variants: [
      {
        patches: [
          {
            file: "reflect/value.go",
            declaration: "func copyVal(typ ",
            statement: "if GlomersBorrowsEntries { return Value{typ, ptr, fl | flagIndir} }",
          },
        ],
      },
    ],
  },
  {
    // Disable the `pcvalue` cache. Growing a stack evicts random cache entries, and the same random generator
    // orders the cases of a `select`, and map iteration on Go 1.21 and older. Recording changes when stacks
    // grow, so it would change those orders. Since Go 1.22, the runtime skips a cache that is already in use.
    loss: "reports may lack the lines of a program that uses select or iterates over maps",
    variants: [
      {
        patches: [{ file: "runtime/symtab.go", declaration: "func pcvalue(", statement: "cache = nil" }],
        assumptions: [{ file: "runtime/symtab.go", text: "cache *pcvalueCache, strict bool" }],
      },
      {
        patches: [
          {
            file: "runtime/symtab.go",
            declaration: "func pcvalue(",
            statement: "getg().m.pcvalueCache.inUse = 1",
          },
        ],
        assumptions: [
          { file: "runtime/symtab.go", text: "cache := &mp.pcvalueCache" },
          { file: "runtime/symtab.go", text: "if cache.inUse == 1 {" },
        ],
      },
    ],
  },
];

const FEATURES: readonly Feature[] = [JSON_RACES, FMT_RACES, DEADLOCKS, ...READERS, ...RECORDING];

export function listFeatureFiles(): string[] {
  return FEATURES.flatMap(({ variants }) => variants)
    .flatMap(({ patches = [], assumptions = [] }) => [...patches, ...assumptions])
    .map(({ file }) => file);
}

/**
 * Applies each feature that is compatible with the sources. Returns the patched sources, and the `loss` of
 * each skipped feature.
 */
export function addFeatures(original: LibrarySources): { sources: LibrarySources; losses: string[] } {
  let sources = original;
  const losses: string[] = [];
  for (const { loss, variants } of FEATURES) {
    const patched = variants
      .map((variant) => applyVariant(sources, variant))
      .find((result) => result !== null);
    if (patched === undefined) losses.push(loss);
    else sources = patched;
  }
  return { sources, losses };
}

function applyVariant(original: LibrarySources, variant: Variant): LibrarySources | null {
  const { patches = [], assumptions = [], additions = {} } = variant;
  if (!assumptions.every(({ file, text }) => original.get(file)?.includes(text))) return null;
  const sources = new Map([...original, ...Object.entries(additions)]);
  for (const patch of patches) {
    const patched = applyPatch(sources.get(patch.file) ?? "", patch);
    if (patched === null) return null;
    sources.set(patch.file, patched);
  }
  return sources;
}
