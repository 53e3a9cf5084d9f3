import { present } from "./present.js";

/** The sample includes the last item. */
export function sampleEvenly<T>(items: readonly T[], most: number): readonly T[] {
  if (items.length <= most) return items;
  return Array.from({ length: most }, (_, at) => present(items[Math.ceil(((at + 1) * items.length) / most) - 1]));
}
