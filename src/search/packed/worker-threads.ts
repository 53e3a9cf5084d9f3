/** Starts workers in threads of their own. The caller provides it: only src/cli can start threads. */
export interface Threads {
  /** Starts a thread that calls `serve` with this `ThreadSetup`. */
  start(setup: { readonly index: number }): void;
  /**
   * Why a thread could not start, or ended by itself. Must be up to date even if this thread's event loop has not run
   * since.
   */
  readonly failure: string | undefined;
  /** Ends all threads that still run. */
  end(): void;
}
