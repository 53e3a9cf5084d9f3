import type { Process, Variable } from "../../../core/model/ir.js";
import { type Abbreviations, sizeOfText } from "./atom.js";

/* How a lemma names the labels and the variables of calls. */

/** Returns what follows `P(i).` in an expression. Loops with one name and different types have numbered variables. */
export function localName({ name }: Variable, process: Process): string {
  return name.slice(process.name.length + 1).replace(/#\d+$/, "");
}

/** `targets`: the labels that a step can reach. */
export function abbreviationsOf({ labels }: Process, targets: ReadonlySet<number>): Abbreviations {
  const meanings = new Map<string, string[]>();
  for (const { name, copyOf } of labels.filter((_, label) => targets.has(label))) {
    if (copyOf === undefined) continue;
    const ofCalls = copyOf.calls.flatMap(({ procedure, path }) => [procedure, path]);
    for (const each of new Set([...ofCalls, copyOf.name])) meanings.getOrInsert(each, []).push(name);
  }
  return [...meanings].sort(
    ([one, some], [other, others]) => others.length - some.length || sizeOfText(one) - sizeOfText(other),
  );
}

/** Returns fewer or shorter names for the same labels. */
export function abbreviate(labels: readonly string[], abbreviations: Abbreviations = []): readonly string[] {
  const covered = abbreviations.filter(([, meant]) => meant.every((label) => labels.includes(label)));
  return [...new Set(labels.map((label) => covered.find(([, meant]) => meant.includes(label))?.[0] ?? label))];
}
