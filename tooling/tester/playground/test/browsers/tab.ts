/** A browser tab, behind the few calls that all three engines support. */
export interface Tab {
  /** Resolves when the page has loaded. */
  goto(url: string): Promise<void>;
  /** Evaluates an expression in the page, and returns its value as a string. */
  evaluate(expression: string): Promise<string>;
  close(): Promise<void>;
}
