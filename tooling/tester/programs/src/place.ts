/** The user's working directory and environment variables. */
export interface Place {
  readonly directory: string;
  readonly env: NodeJS.ProcessEnv;
}
