/**
 * Says how virtual time treats each of Node's globals, built-in modules and exported functions. Every host consults
 * this table. A name that it lacks counts as unsupported, so that a new Node release cannot leak real time or
 * randomness into a run. A nightly test lists the names that the newest Node has added.
 */

/**
 * - `pure`: uses no clock, randomness or I/O, so a node gets the real one.
 * - `simulated`: a host replaces it. In a simulated module, the host refuses any function that it does not
 *   implement.
 * - `unsupported`: every host refuses it.
 * - `unsimulated`: isolated nodes treat it as unsupported. Hosts whose nodes share the real objects allow it,
 *   because it is often harmless. If it starts real I/O and the run fails, they report that I/O.
 */
export type ApiKind = "pure" | "simulated" | "unsupported" | "unsimulated";

/** Names by kind, separated by white space. */
type Names = Readonly<Partial<Record<ApiKind, string>>>;

const WEB_STREAM_PARTS = `ByteLengthQueuingStrategy CountQueuingStrategy ReadableByteStreamController
  ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableStreamDefaultController ReadableStreamDefaultReader
  TransformStreamDefaultController WritableStreamDefaultController WritableStreamDefaultWriter`;

const WEB_STREAMS = "ReadableStream TextDecoderStream TextEncoderStream TransformStream WritableStream";

const GLOBALS: Names = {
  // Importing `undici` requires `Blob`, `File` and `MessagePort`.
  pure: `AbortController AggregateError Array ArrayBuffer AsyncDisposableStack Atomics BigInt BigInt64Array
    BigUint64Array Blob Boolean Buffer DOMException DataView DisposableStack Error EvalError
    EventTarget File FinalizationRegistry Float16Array Float32Array Float64Array Function Infinity Int16Array
    Int32Array Int8Array Iterator JSON Map MessagePort NaN Number Object Promise Proxy RangeError ReferenceError
    Reflect RegExp Set SharedArrayBuffer String SuppressedError Symbol SyntaxError TextDecoder TextEncoder TypeError
    URIError URL URLSearchParams Uint16Array Uint32Array Uint8Array Uint8ClampedArray WeakMap WeakRef WeakSet atob
    btoa decodeURI decodeURIComponent encodeURI encodeURIComponent escape eval gc isFinite isNaN parseFloat parseInt
    undefined unescape ${WEB_STREAMS}`,
  simulated: `AbortSignal CustomEvent Date Event Intl Math Temporal WebAssembly clearImmediate clearInterval
    clearTimeout console crypto global globalThis performance process queueMicrotask setImmediate setInterval
    setTimeout structuredClone`,
  unsupported: "BroadcastChannel MessageChannel WebSocket fetch",
  unsimulated: `CloseEvent CompressionStream Crypto CryptoKey DecompressionStream ErrorEvent FormData Headers
    MessageEvent Navigator Performance PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserver
    PerformanceObserverEntryList PerformanceResourceTiming QuotaExceededError Request Response Storage SubtleCrypto
    URLPattern localStorage navigator sessionStorage ${WEB_STREAM_PARTS}`,
};

/** The modules whose exports all have one kind. A pure one must be unlikely ever to export anything else. */
const WHOLE_MODULES: Names = {
  pure: `_stream_duplex _stream_passthrough _stream_readable _stream_transform _stream_wrap _stream_writable constants
    punycode util/types`,
  simulated: "console fs fs/promises module os perf_hooks process tty v8 worker_threads",
  unsimulated: `_http_agent _http_client _http_common _http_incoming _http_outgoing _http_server _tls_common _tls_wrap
    child_process cluster dgram dns dns/promises domain ffi http http2 https inspector inspector/promises net
    path/win32 repl sea sqlite sys test test/reporters tls trace_events vm wasi`,
};

const ASSERT: Names = {
  pure: `Assert AssertionError CallTracker deepEqual deepStrictEqual doesNotMatch doesNotReject doesNotThrow equal
    fail ifError match notDeepEqual notDeepStrictEqual notEqual notStrictEqual ok partialDeepStrictEqual rejects
    strict strictEqual throws`,
};

const PATH: Names = {
  pure: "_makeLong basename dirname extname format isAbsolute join matchesGlob normalize parse toNamespacedPath",
  simulated: "relative resolve",
};

/** The functions and classes that the other modules export. */
const EXPORTS: Readonly<Record<string, Names>> = {
  assert: ASSERT,
  "assert/strict": ASSERT,
  async_hooks: {
    pure: "AsyncLocalStorage AsyncResource executionAsyncId executionAsyncResource triggerAsyncId",
    // A hook would see the simulator and the other nodes.
    unsimulated: "createHook",
  },
  buffer: {
    pure: "Blob Buffer File SlowBuffer atob btoa isAscii isLatin1 isUtf8 resolveObjectURL transcode",
  },
  crypto: {
    pure: `Cipher Cipheriv Decipher Decipheriv Hash Hmac KeyObject Verify argon2Sync createCipheriv createDecipheriv
      createHash createHmac createMac createPrivateKey createPublicKey createSecretKey createVerify getCipherInfo
      getCiphers getCurves getFips getHashes getMacs hash hkdfSync pbkdf2Sync scryptSync timingSafeEqual`,
    simulated: "getRandomValues randomBytes randomFill randomFillSync randomInt randomUUID randomUUIDv7",
    unsimulated: `Certificate DiffieHellman DiffieHellmanGroup ECDH Sign X509Certificate argon2 checkPrime
      checkPrimeSync createDiffieHellman createDiffieHellmanGroup createECDH createSign decapsulate diffieHellman
      encapsulate generateKey generateKeyPair generateKeyPairSync generateKeySync generatePrime generatePrimeSync
      getDiffieHellman hkdf parsePKCS12 pbkdf2 privateDecrypt privateEncrypt publicDecrypt publicEncrypt scrypt
      secureHeapUsed setEngine setFips sign verify`,
  },
  diagnostics_channel: {
    pure: "BoundedChannel Channel boundedChannel channel hasSubscribers subscribe tracingChannel unsubscribe",
  },
  events: {
    pure: `EventEmitter EventEmitterAsyncResource addAbortListener getEventListeners getMaxListeners init
      listenerCount on once setMaxListeners`,
  },
  path: PATH,
  "path/posix": PATH,
  querystring: { pure: "decode encode escape parse stringify unescape unescapeBuffer" },
  readline: {
    pure: "Interface clearLine clearScreenDown createInterface cursorTo emitKeypressEvents moveCursor",
  },
  "readline/promises": { pure: "Interface Readline createInterface" },
  stream: {
    pure: `Duplex PassThrough Readable Stream Transform Writable _isArrayBufferView _isUint8Array _uint8ArrayToBuffer
      addAbortSignal compose destroy duplexPair finished getDefaultHighWaterMark isDestroyed isDisturbed isErrored
      isReadable isWritable pipeline setDefaultHighWaterMark`,
  },
  "stream/consumers": { pure: "arrayBuffer blob buffer bytes json text" },
  "stream/promises": { pure: "finished pipeline" },
  "stream/web": {
    pure: `ReadableStreamTee ${WEB_STREAMS} ${WEB_STREAM_PARTS}`,
    unsimulated: "CompressionStream DecompressionStream",
  },
  string_decoder: { pure: "StringDecoder" },
  timers: {
    simulated: "clearImmediate clearInterval clearTimeout setImmediate setInterval setTimeout",
    unsimulated: "_unrefActive active enroll unenroll",
  },
  "timers/promises": { simulated: "setImmediate setInterval setTimeout" },
  url: {
    pure: `URL URLPattern URLSearchParams Url domainToASCII domainToUnicode fileURLToPath fileURLToPathBuffer format
      parse pathToFileURL resolve resolveObject urlToHttpOptions`,
  },
  util: {
    pure: `MIMEParams MIMEType TextDecoder TextEncoder _errnoException _exceptionWithHostPort _extend aborted
      callbackify convertProcessSignalToExitCode debug debuglog deprecate diff format formatWithOptions getCallSite
      getCallSites getSystemErrorMap getSystemErrorMessage getSystemErrorName inherits inspect isArray isBoolean
      isBuffer isDate isDeepStrictEqual isError isFunction isNull isNullOrUndefined isNumber isObject
      isPartialDeepStrictEqual isPrimitive isRegExp isString isSymbol isUndefined log markPromiseAsHandled parseEnv
      promisify setTraceSigInt stripVTControlCharacters styleText toUSVString transferableAbortController
      transferableAbortSignal`,
    simulated: "parseArgs",
    unsupported: "debounce throttle",
  },
  zlib: {
    pure: `brotliCompressSync brotliDecompressSync crc32 crc32c deflateRawSync deflateSync gunzipSync gzipSync
      inflateRawSync inflateSync unzipSync zstdCompressSync zstdDecompressSync`,
    simulated: `brotliCompress brotliDecompress deflate deflateRaw gunzip gzip inflate inflateRaw unzip zstdCompress
      zstdDecompress`,
    unsimulated: `BrotliCompress BrotliDecompress Deflate DeflateRaw Gunzip Gzip Inflate InflateRaw Unzip ZipBuffer
      ZipEntry ZipFile ZstdCompress ZstdDecompress createBrotliCompress createBrotliDecompress createDeflate
      createDeflateRaw createGunzip createGzip createInflate createInflateRaw createUnzip createZipArchive
      createZipArchiveSync createZstdCompress createZstdDecompress getMaxZipContentSize setMaxZipContentSize zipFiles`,
  },
};

export type KindsByName = ReadonlyMap<string, ApiKind>;

function indexByName(names: Names): KindsByName {
  const kinds = new Map<string, ApiKind>();
  for (const kind of ["pure", "simulated", "unsupported", "unsimulated"] as const) {
    for (const name of names[kind]?.split(/\s+/) ?? []) kinds.set(name, kind);
  }
  return kinds;
}

export const GLOBAL_KINDS: KindsByName = indexByName(GLOBALS);

export const MODULE_KINDS: KindsByName = indexByName(WHOLE_MODULES);

export const EXPORT_KINDS: ReadonlyMap<string, KindsByName> = new Map(
  Object.entries(EXPORTS).map(([module, names]) => [module, indexByName(names)]),
);

/**
 * Lists the functions of `exports` that have one of the given kinds. An unknown function is unsupported.
 * @param module - a name without `node:`
 */
export function listFunctions(module: string, exports: object, ...kinds: readonly ApiKind[]): string[] {
  const known = EXPORT_KINDS.get(module);
  // Check the kind first, because reading an export may load it.
  return Object.keys(exports).filter(
    (name) =>
      kinds.includes(known?.get(name) ?? "unsupported") && typeof Reflect.get(exports, name) === "function",
  );
}
