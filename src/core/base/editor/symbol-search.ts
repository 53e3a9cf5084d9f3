import type { DocumentSymbol, WorkspaceSymbol } from "./protocol.js";

/** Returns a test for names that have the letters of a query in order, ignoring case. */
export function matcherOf(query: string): (name: string) => boolean {
  const letters = [...query.trim().toLowerCase()];
  return (name) => {
    let found = 0;
    for (const letter of name.toLowerCase()) if (letter === letters[found]) found += 1;
    return found === letters.length;
  };
}

export function flattenSymbols(uri: string, all: readonly DocumentSymbol[], containerName: string): WorkspaceSymbol[] {
  return all.flatMap(({ name, kind, selectionRange: range, children }) => [
    { name, kind, containerName, location: { uri, range } },
    ...flattenSymbols(uri, children, name),
  ]);
}

export function shortestFirst(one: WorkspaceSymbol, other: WorkspaceSymbol): number {
  return one.name.length - other.name.length;
}
