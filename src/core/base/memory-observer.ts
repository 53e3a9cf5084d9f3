let observer: (() => void) | undefined;

/** Runs work whose stages call `observeMemory`. The observer may throw to end it. */
export function withMemoryObserver<T>(given: (() => void) | undefined, work: () => T): T {
  const outer = observer;
  observer = given;
  try {
    return work();
  } finally {
    observer = outer;
  }
}

export function observeMemory(): void {
  observer?.();
}
