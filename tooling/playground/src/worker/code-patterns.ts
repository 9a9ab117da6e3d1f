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
  collectsBatch: /waiting\.push/,
  resetsBatchInsideLoop: /for\s*\(.*\)\s*\{[^}]*waiting\s*=\s*\[\]/,
  /** A `catch` block with nothing but comments after the compiler's `$caught(…)`. */
  hasTimer: /\bnode\.(?:every|after)\(/,
  hasEmptyCatch: /\{\$caught\([$\w]+\);(\s|\/\*[^*]*\*\/|\/\/.*\n)*\}/,
} as const;
