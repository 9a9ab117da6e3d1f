/** Guesses from source code, in any language, whether a program is a node and which messages it handles. */
import { TEMPLATE_LIBRARY_OPENING } from "@gossip-glomers/host/template-library";

/** The traits of a whole program, found by matching patterns against its source files. */
export interface CodeTraits {
  /**
   * Whether the code mentions Maelstrom's protocol, as a node does. If not, we never run it automatically: it could be a
   * deployment script.
   */
  readonly isNode: boolean;
  /**
   * Whether the code contains everything needed to reply to `init`. A log parser, for example, contains only
   * a keyword or two.
   */
  readonly canReply: boolean;
  /** The workloads whose messages the program names, in its own files or in those that it imports. */
  readonly workloads: readonly string[];
  /**
   * The subset of `workloads` named in the entry file. Tracked separately, because an imported library may
   * declare every workload's messages.
   */
  readonly entryWorkloads: readonly string[];
  /**
   * The workloads whose request type appears anywhere in the code, even inside a word such as `PollRequest`.
   * This is weak evidence, used to confirm what a name already suggests.
   */
  readonly mentionedWorkloads: readonly string[];
  /**
   * The workloads whose request appears as a type or an enum variant, such as `Broadcast { message }`. A library
   * such as Serde derives the message type from that name. Used to confirm what a user's command says.
   */
  readonly declaredWorkloads: readonly string[];
  /** Whether the program seems to implement `lin-kv`, rather than just call that service. */
  readonly mayServeLinKv: boolean;
  readonly readsArguments: boolean;
}

export const NO_TRAITS: CodeTraits = {
  isNode: false,
  canReply: false,
  workloads: [],
  entryWorkloads: [],
  mentionedWorkloads: [],
  declaredWorkloads: [],
  mayServeLinKv: false,
  readsArguments: false,
};

export interface SourceText {
  readonly path: string;
  readonly text: string;
}

const REPLY_FIELDS = /\b(init|echo|generate|broadcast|topology|read|add|send|poll|txn)_ok\b|in_reply_to/;

const INIT_REPLY_WORDS = [/init/i, /dest/i, /in.?reply.?to/i];

const LIBRARY_IMPORT =
  /\b(?:import|from|use|require\w*)[\s("']+[\w@./-]*(?:maelstrom|glomers)|"[\w./-]*\/maelstrom[\w./-]*"$/im;

/** Comments are stripped, so that a library's examples are not mistaken for handlers. */
const COMMENT_LINE = /^[ \t]*(\/\/|\/?\*|#(?!\[)).*/gm;

/** Matches a copied Maelstrom library, which may mention every workload's messages. */
const LIBRARY_FILE = /(^|\/)maelstrom(\.\w+$|\/)/;

const ARGUMENT_READ =
  /\bsys\.argv\b|\bargparse\b|\bARGV\b|\bos\.Args\b|\bflag\.Parse\b|\benv::args\b|\bclap\b|\b(process|Bun)\.argv\b|\bDeno\.args\b|\bargs\[\d/;

/**
 * Returns a case-insensitive pattern for code that handles a request type. For `poll`, it matches `poll_ok`,
 * `"poll"` or `handlePoll`, for example.
 */
function matchRequest(type: string): RegExp {
  const forms = [`${type}_?ok\\b`, `["']${type}["']`, `\\b(handle|on)_?${type}\\b`, `\\bdef ${type}\\b`];
  return new RegExp(forms.join("|"), "i");
}

/** For `add`, matches `Add {`, `Add(` or `Add,`, but not a method call such as `group.Add(1)`. */
function matchRequestType(type: string): RegExp {
  return new RegExp(`(?<![.\\w])${type.charAt(0).toUpperCase()}${type.slice(1)} ?[{(,]`);
}

/**
 * How to recognise each workload. `request` is a request type unique to its challenge. `definition` matches
 * code that serves the workload with our library.
 */
const WORKLOAD_PATTERNS: readonly (readonly [workload: string, request: string, definition: RegExp])[] = [
  ["echo", "echo", /\becho\.echo\b|\.serve\(echo,/],
  ["unique-ids", "generate", /\buniqueIds\.generate\b|\.serve\(uniqueIds,/],
  ["broadcast", "broadcast", /\bbroadcast\.(topology|broadcast)\b|(\.serve|\bnarrowValues)\(broadcast,/],
  ["g-counter", "add", /\bgCounter\.add\b|\.serve\(gCounter,/],
  ["kafka", "poll", /\bkafka\.poll\b|(\.serve|\bnarrowValues)\(kafka,/],
  ["txn-rw-register", "txn", /\btxn\w*\.txn\b|\.serve\(txnRwRegister,/],
];

/** These match a handler for `cas`, but not a client's `kv.cas(…)`, `type: "cas"` or `== "cas_ok"`. */
const CAS_HANDLER_PATTERNS = [
  /(?<![=!]= ?["'])cas_?ok\b|\b(handle|on)_?cas\b/i,
  /(?<!type["']?: ?)["'`]cas["'`]/,
  /(?<![.\w])cas(: \w+ ?[,}]|(: (async )?)?\((body|msg|message|req|request)\))/,
  /\blinKvWorkload\b|\.(serve|on)\(linKv\b/,
];

/**
 * Matches a function named `cas`, which may be a `lin-kv` handler. We ignore the match if the node calls a
 * key-value service to solve another workload.
 */
const CAS_FUNCTION = /(?<![.\w])cas\s*[(:{]/i;

/**
 * Workloads whose solutions often call `cas` as a client. `echo` and `broadcast` are omitted because a
 * `lin-kv` server can appear to solve them. It may keep its template's `echo` handler, or define a
 * `broadcast` function for Raft.
 */
const CAS_CLIENT_WORKLOADS = new Set(["unique-ids", "g-counter", "kafka", "txn-rw-register"]);

/** Matches a key-value service's name, except in an import list, where it may be unused. */
const KV_SERVICE = /(seq|lin|lww)[-_]?kv(?! ?[,}])/i;

/**
 * Matches the service's address. This detects proxies: they forward every request to `lin-kv`, so their code
 * mentions no message types.
 */
const LIN_KV_ADDRESS = /["']lin-kv["']/;

/**
 * Whether we can recognise this workload from source code. We cannot recognise a set, for example, because a
 * counter also has an `add` request.
 */
export function canDetectWorkload(workload: string): boolean {
  return WORKLOAD_PATTERNS.some(([name]) => name === workload);
}

/** Whether source code names a part of Maelstrom's protocol, or imports a library for it. */
export function mentionsProtocol(text: string): boolean {
  return REPLY_FIELDS.test(text) || LIBRARY_IMPORT.test(text);
}

/** Whether the files import a Maelstrom library, or together mention every field of a reply to `init`. */
export function canReply(files: readonly FileTraits[]): boolean {
  const words = new Set(files.flatMap(({ initReplyWords }) => initReplyWords));
  return files.some(({ importsLibrary }) => importsLibrary) || words.size === INIT_REPLY_WORDS.length;
}

/** @param others - the program's other source files */
export function readCodeTraits(entry: SourceText, others: readonly SourceText[]): CodeTraits {
  return combineTraits(readFileTraits(entry), others.map(readFileTraits));
}

/** @param others - the traits of the program's other source files. Their order and repeats do not matter. */
export function combineTraits(entry: FileTraits, others: readonly FileTraits[]): CodeTraits {
  const allFiles = [entry, ...others];
  const ownFiles = [entry, ...others.filter(({ isLibrary }) => !isLibrary)];
  const workloads = new Set(ownFiles.flatMap((file) => file.workloads));
  // g-set also has an `add` request, but with `element` instead of `delta`.
  if (ownFiles.some(({ hasElement }) => hasElement) && !ownFiles.some(({ hasDelta }) => hasDelta))
    workloads.delete("g-counter");
  return {
    canReply: canReply(allFiles),
    isNode: allFiles.some(({ isNode }) => isNode),
    workloads: [...workloads],
    mentionedWorkloads: ownFiles.flatMap((file) => file.mentionedWorkloads),
    declaredWorkloads: ownFiles.flatMap((file) => file.declaredWorkloads),
    entryWorkloads: entry.workloads,
    mayServeLinKv: mayServeLinKv(ownFiles, workloads),
    readsArguments: allFiles.some(({ readsArguments }) => readsArguments),
  };
}

/** Whether the files seem to handle `cas` requests, or to forward every request to the `lin-kv` service. */
function mayServeLinKv(ownFiles: readonly FileTraits[], workloads: ReadonlySet<string>): boolean {
  const files = ownFiles.filter(({ isTemplateLibrary }) => !isTemplateLibrary);
  const mayBeProxy = workloads.size === 0 && files.some(({ addressesLinKv }) => addressesLinKv);
  const mayNeedCas = files.some((file) => file.workloads.some((name) => CAS_CLIENT_WORKLOADS.has(name)));
  const isKvClient = mayNeedCas && files.some(({ namesKvService }) => namesKvService);
  const mayHandleCas = !isKvClient && files.some(({ hasCasFunction }) => hasCasFunction);
  return mayBeProxy || mayHandleCas || files.some(({ handlesCas }) => handlesCas);
}

/** The traits of a single file. `combineTraits` derives a program's traits from them. */
interface FileTraits extends Omit<CodeTraits, "canReply" | "entryWorkloads" | "mayServeLinKv"> {
  readonly importsLibrary: boolean;
  /** The patterns of `INIT_REPLY_WORDS` that the file matches. */
  readonly initReplyWords: readonly string[];
  readonly hasElement: boolean;
  readonly hasDelta: boolean;
  readonly handlesCas: boolean;
  readonly hasCasFunction: boolean;
  readonly namesKvService: boolean;
  readonly addressesLinKv: boolean;
  readonly isLibrary: boolean;
  readonly isTemplateLibrary: boolean;
}

/** Cached, because many programs may share one file. */
const traitsByFile = new WeakMap<SourceText, FileTraits>();

export function readFileTraits(file: SourceText): FileTraits {
  const known = traitsByFile.get(file);
  if (known !== undefined) return known;
  const code = file.text.replace(COMMENT_LINE, "");
  const named = WORKLOAD_PATTERNS.filter(
    ([, request, definition]) => matchRequest(request).test(code) || definition.test(code),
  );
  const lowerCase = code.toLowerCase();
  const mentioned = WORKLOAD_PATTERNS.filter(([, request]) => lowerCase.includes(request));
  const declared = mentioned.filter(([, request]) => matchRequestType(request).test(code));
  const traits = {
    isNode: mentionsProtocol(file.text),
    workloads: named.map(([workload]) => workload),
    mentionedWorkloads: mentioned.map(([workload]) => workload),
    declaredWorkloads: declared.map(([workload]) => workload),
    readsArguments: ARGUMENT_READ.test(code),
    importsLibrary: LIBRARY_IMPORT.test(file.text),
    initReplyWords: INIT_REPLY_WORDS.filter((word) => word.test(file.text)).map(({ source }) => source),
    hasElement: /["'.:]element\b/.test(file.text),
    hasDelta: /delta/i.test(file.text),
    handlesCas: CAS_HANDLER_PATTERNS.some((pattern) => pattern.test(code)),
    hasCasFunction: CAS_FUNCTION.test(code),
    namesKvService: KV_SERVICE.test(code),
    addressesLinKv: LIN_KV_ADDRESS.test(code),
    isLibrary: LIBRARY_FILE.test(file.path),
    isTemplateLibrary: file.text.includes(TEMPLATE_LIBRARY_OPENING),
  };
  traitsByFile.set(file, traits);
  return traits;
}
