type ErrorClass = abstract new (...given: never[]) => unknown;

/** Returns the result of `run`, or undefined if it throws an error of one of these classes. */
export function unlessThrown<T>(classes: readonly ErrorClass[], run: () => T): T | undefined {
  try {
    return run();
  } catch (error) {
    if (classes.some((each) => error instanceof each)) return undefined;
    throw error;
  }
}
