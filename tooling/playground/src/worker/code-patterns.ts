/**
 * Signs of common slips in a learner's compiled code. They rely on the variable names of the lessons.
 *
 * A pattern never causes a report. It only sharpens advice that the trace already supports, so that a learner
 * is not told to do what the code seems to do already.
 */
export const CODE_PATTERNS = {
  emptiesListInPlace: /\.length\s*=\s*0|\.splice\(/,
  checksSeenAfterAdding: /seen\.add\(.*?seen\.has\(.*?node\.send\(/s,
  sendsInsideTry: /try\s*\{[^}]*node\.send\(/,
  negatesPeerCheck: /!\s*node\.peers\.includes/,
  skipsPeersButLoopsOverNeighbours: /node\.peers\.includes.*of neighbours/s,
  collectsBatch: /(?:batch|waiting)\.push/,
  resetsBatchInsideLoop: /for\s*\(.*\)\s*\{[^}]*(?:batches\.clear\(|waiting\s*=\s*\[\])/,
  /** A timer in a `catch` callback delays a retry, and not a batch. */
  hasTimer: /\bnode\.every\(|^(?!.*\.catch\().*\bnode\.after\(/m,
  /** A `catch` block or callback that has nothing but comments and the compiler's probes. */
  hasEmptyCatch: /(?:\{\$caught\([$\w]+\);|\$catching\(\(\w*\) => \{)(\s|\/\*[^*]*\*\/|\/\/.*\n)*\}/,
} as const;
