import type { Machine } from "./machine.js";

/** Must change with the encoding of values (values/nodes.ts) or the order of branches, since checkpoints hold both. */
const ENCODING_VERSION = 1;

/** Returns what determines the states of a search and their order. The names of files do not. */
export function fingerprintOf({ spec, options }: Pick<Machine, "spec" | "options">): unknown[] {
  const { input, source, unusedTexts } = spec;
  const byName = (object: object) =>
    Object.entries(object)
      .filter(([, value]) => value !== undefined)
      .sort(([one], [other]) => (one < other ? -1 : 1));
  const others = source.others.filter(({ start }) => !unusedTexts.includes(start));
  const texts = [source.text, ...others.map((each) => each.source.text)];
  return [ENCODING_VERSION, texts, byName(input.constants), byName(options), ...(input.data ? [input.data] : [])];
}
