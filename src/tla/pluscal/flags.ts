/* The flags with which the translation in a file was made. `everystep pcal` records them, and `pcal.trans` does not. */
import { areSame, partsOf } from "./comparison.js";
import { type Markers, recordedFlags } from "./markers.js";
import { type PlusCalOptions, readOptions } from "./options.js";
import { type Translated, type Translation, translate } from "./translate.js";

/** Those that can change the definitions of a translation. */
const SHAPING = ["fairness", "noDoneDisjunct", "version", "lineWidth", "labelRoot"] as const;
const NO_FLAGS = "no flags";

/** Returns `-wf -labelRoot at`, as on a command line. */
export function formatFlags(flags: PlusCalOptions): string {
  const words = SHAPING.flatMap((name) => {
    const value = flags[name];
    if (!value) return [];
    if (name === "fairness") return `-${value}`;
    return value === true ? `-${name}` : `-${name} ${value}`;
  });
  return words.join(" ");
}

/**
 * Returns the text to record for a new translation, if it needs one. A flag without effect is left out: `-wf` must not
 * stand in for a `fair` that is deleted later.
 */
export function flagsToRecord(text: string, given: PlusCalOptions, translation: Translation): string | undefined {
  const { termination: _, ...flags } = readOptions("", 0, given).options;
  const partsIn = ({ lines }: Translation) => partsOf(lines.join("\n"), 0);
  const hasEffect = (name: keyof typeof flags): boolean => {
    const without = translate(text, 0, { ...flags, [name]: undefined }).translation;
    return without === undefined || !areSame(partsIn(without), partsIn(translation));
  };
  const effective = SHAPING.filter((name) => flags[name] && hasEffect(name));
  if (effective.length > 0) return formatFlags(Object.fromEntries(effective.map((name) => [name, flags[name]])));
  // Fairness that is deleted from `PlusCal options` would look like a flag of a translator that records none.
  return readOptions(text, 0, {}).options.fairness && NO_FLAGS;
}

export interface Retranslated extends Translated {
  readonly flags: PlusCalOptions;
}

/** Translates an algorithm with the flags that its file records, and those that are evident from its text. */
export function retranslate(file: Markers & { readonly text: string; readonly start: number }): Retranslated {
  const { text, start, body } = file;
  const using = (flags: PlusCalOptions): Retranslated => ({
    flags,
    ...translate(text, start, { ...flags, label: true }),
  });
  const recorded = using(readOptions(`PlusCal options (${recordedFlags(text, file) ?? ""})`, 0, {}).options);
  const written = body ? text.slice(body.start, body.end) : "";
  // Only version 1.5 has `fair` before the main body.
  const mayBeOld = recorded.translation === undefined && written.includes("WF_vars(Next)");
  const readable = mayBeOld ? using({ ...recorded.flags, version: "1.5" }) : recorded;
  if (readable.translation === undefined) return recorded;
  if (readable.translation.addedLabels.length === 0) return readable;
  const labels = labelsIn(written);
  const rooted = likelyRoots(labels, readable.translation).map((labelRoot) => using({ ...readable.flags, labelRoot }));
  const hasSameLabels = ({ translation }: Translated) =>
    `${labelsIn(translation?.lines.join("\n") ?? "")}` === `${labels}`;
  return rooted.find(hasSameLabels) ?? readable;
}

function labelsIn(translation: string): string[] {
  const actions = translation.matchAll(/^(\w+)(?:\(self\))? ==\s+\/\\ pc\b.* = "\1"/gm);
  return [...actions].map(([, label = ""]) => label).sort();
}

/** Returns the roots that the first label may have which a new translation lacks. A root can end in a digit. */
function likelyRoots(labels: readonly string[], { lines }: Translation): string[] {
  const known = new Set(labelsIn(lines.join("\n")));
  const first = labels.find((label) => !known.has(label) && /\d$/.test(label));
  return first === undefined ? [] : [...new Set([first.replace(/\d+$/, ""), first.slice(0, -1)])];
}
