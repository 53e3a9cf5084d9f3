export function digestTests(paths: readonly string[], read?: (path: string) => string): Map<string, string>;
