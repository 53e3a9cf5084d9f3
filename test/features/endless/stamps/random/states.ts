import type { Datum } from "../../../../../src/core/contracts/datum.js";
import type { Model } from "../../../../../src/core/language/model.js";

/* What a state and its image have in common. */

/** A smaller number of the variant lies below all wide gaps, so it has to be the real number. Floating ones are larger. */
export const FAR = 500;
/** Under `memory`, the variant may number the kinds of its log entries differently. */
const LOG_ENTRY = /^E\d+$/;

/** In what a variant may differ from the spec, besides its large numbers. */
export interface Leeway {
  /** False if locals may be reset, and if the numbers of two owners may be in another order. */
  readonly isPlain: boolean;
  /** The channels in which the number of equal neighbours may differ. */
  readonly channels: readonly string[];
  readonly addsMoves: boolean;
}

export type Tree = number | { readonly tag: string; readonly parts: readonly Tree[]; readonly isBag: boolean };

export interface Parts {
  /** The variables that each branch of a step sets alike. */
  readonly kept: Tree;
  /** The merged channels, without their repeats. */
  readonly merged: Tree;
  readonly ignored: Tree;
}

function node(tag: string, parts: readonly Tree[] = [], isBag = false): Tree {
  return { tag, parts, isBag };
}

export function treeOf(datum: Datum, isSorted: boolean): Tree {
  if (typeof datum === "number") return datum;
  if (datum === null || typeof datum === "boolean") return node(`${datum}`);
  const all = (data: readonly Datum[]) => data.map((each) => treeOf(each, isSorted));
  if ("string" in datum) return node(datum.string);
  if ("variant" in datum) return node(datum.variant.replace(LOG_ENTRY, "E"), all(datum.arguments ?? []));
  if ("set" in datum) return node("set", all(datum.set), !isSorted);
  if ("seq" in datum) return node("seq", all(datum.seq));
  if ("tuple" in datum) return node("tuple", all(datum.tuple));
  const entries = "record" in datum ? datum.record : datum.function;
  return node(JSON.stringify(entries.map(([key]) => key)), all(entries.map(([, value]) => value)));
}

function partsOf(tree: Tree): readonly Tree[] {
  return typeof tree === "number" ? [] : tree.parts;
}

function withoutRepeats(messages: readonly Tree[]): readonly Tree[] {
  const texts = messages.map((each) => JSON.stringify(each));
  return messages.filter((_, at) => texts[at] !== texts[at - 1]);
}

/** Leaves out the variables that only the variant has. */
export function split(values: readonly Datum[], real: Model, { isPlain, channels }: Leeway): Parts {
  const parts: Record<keyof Parts, Tree[]> = { kept: [], merged: [], ignored: [] };
  for (const slot of real.variables.keys()) {
    const tree = treeOf(values[slot] ?? null, isPlain);
    const channel = real.channels.find((each) => each.slot === slot);
    if (channel === undefined) {
      const isIgnored = !isPlain && real.processes.some(({ locals }) => locals.includes(slot));
      parts[isIgnored ? "ignored" : "kept"].push(tree);
      continue;
    }
    const isMerged = channels.includes(channel.name);
    for (const messages of (channel.key ? partsOf(tree) : [tree]).map(partsOf)) {
      const mailbox = node(
        "mailbox",
        isMerged ? withoutRepeats(messages) : messages,
        !isPlain && channel.order === "unordered",
      );
      parts[isMerged ? "merged" : "kept"].push(mailbox);
    }
  }
  return { kept: node("", parts.kept), merged: node("", parts.merged), ignored: node("", parts.ignored) };
}

/** Returns its text without the numbers. */
export function outlineOf(tree: Tree): string {
  if (typeof tree === "number") return "_";
  const parts = tree.parts.map(outlineOf);
  return parts.length === 0 ? tree.tag : `${tree.tag}(${tree.isBag ? parts.sort() : parts})`;
}

export function numbersIn(tree: Tree): readonly number[] {
  return typeof tree === "number" ? [tree] : tree.parts.flatMap(numbersIn);
}

export function mayStandFor(image: Tree | undefined, real: Tree | undefined): boolean {
  if (typeof image === "number") return typeof real === "number" && (image >= FAR || image === real);
  if (image === undefined || typeof real !== "object") return false;
  if (image.tag !== real.tag || image.parts.length !== real.parts.length) return false;
  if (!image.isBag) return image.parts.every((each, at) => mayStandFor(each, real.parts[at]));
  return (
    image.parts.every((one) => real.parts.some((other) => mayStandFor(one, other))) &&
    real.parts.every((other) => image.parts.some((one) => mayStandFor(one, other)))
  );
}
