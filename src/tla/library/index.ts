import type { LibraryModule, Native } from "./native.js";

export type { ArgumentKind, Deferred, Native, NativeContext, Operator } from "./native.js";

const standard = new Map<string, LibraryModule>();
const modules = new Map<string, LibraryModule>(standard);

/** Returns the TLA+ text of a built-in module. A definition whose body is the word `NATIVE` has a `Native`. */
export function libraryModule(name: string): string | undefined {
  const found = modules.get(name);
  return found && `---- MODULE ${name} ----${found.body}====\n`;
}

/** True for the modules that come with TLC. */
export function isStandardModule(name: string): boolean {
  return standard.has(name);
}

export function nativeOf(module: string, name: string): Native | undefined {
  const natives = modules.get(module)?.natives;
  return natives !== undefined && Object.hasOwn(natives, name) ? natives[name] : undefined;
}
