import { expect, onTestFinished } from "vitest";
import { SHORTCUTS } from "./shortcut-methods.js";

export type Shortcut = keyof typeof SHORTCUTS;

/**
 * Returns a set to which each of these shortcuts is added when it is taken, until the test ends. Unlike a spy, this
 * keeps no arguments.
 */
export function watchShortcuts(watched: readonly Shortcut[], methods = SHORTCUTS): ReadonlySet<Shortcut> {
  const taken = new Set<Shortcut>();
  for (const shortcut of watched) {
    const { prototype, name, needsResult } = methods[shortcut];
    const original: (...given: unknown[]) => unknown = Reflect.get(prototype, name);
    Reflect.set(prototype, name, function (this: unknown, ...given: unknown[]) {
      const result = original.apply(this, given);
      if (result || !needsResult) taken.add(shortcut);
      return result;
    });
    onTestFinished(() => void Reflect.set(prototype, name, original));
  }
  return taken;
}

/** The test fails unless all of these shortcuts are taken before its end. */
export function requireShortcuts(wanted: readonly Shortcut[], methods = SHORTCUTS): void {
  const taken = watchShortcuts(wanted, methods);
  onTestFinished(() => expect(taken, "the shortcuts that were taken").toEqual(new Set(wanted)));
}
