import { languageOfFile } from "../src/core/contracts/language.js";
import type { SpecInput } from "./types.js";

/*
 * The texts of a spec that the user can edit. A `.steps` spec has its own and those of its parts. A TLA+ module has its
 * configurations and the other modules in `files`, by their names without folders, and `model` names the chosen
 * configuration.
 */

export function isTla({ file }: Pick<SpecInput, "file">): boolean {
  return languageOfFile(file) === "tla";
}

export function isConfig(file: string): boolean {
  return /\.cfg$/i.test(file);
}

/** Returns the configurations of a module. The default comes first. A module without any has an empty one. */
export function configsOf({ file, files = {} }: SpecInput): readonly [string, ...string[]] {
  const own = file.replace(/\.\w+$/, ".cfg");
  const all = Object.keys(files).filter(isConfig).sort();
  const first = all.includes(own) ? own : (all[0] ?? own);
  return [first, ...all.filter((name) => name !== first)];
}

export function configOf(spec: SpecInput): string {
  return spec.model ?? configsOf(spec)[0];
}

/** The first line of a proposed configuration. */
export const PROPOSED = "\\* A proposal. Delete this line once it has your claims.";

export function isProposed(spec: SpecInput): boolean {
  return isTla(spec) && textOf(spec, configOf(spec)).startsWith(PROPOSED);
}

/** True if the configuration has nothing that the user wrote. */
export function mayPropose(spec: SpecInput): boolean {
  const text = textOf(spec, configOf(spec));
  return isTla(spec) && (text.trim() === "" || text === spec.proposal);
}

export function withProposal(spec: SpecInput, proposal: string): SpecInput {
  return mayPropose(spec) ? { ...withText(spec, configOf(spec), proposal), proposal } : spec;
}

/** Returns the names of the files that the editor offers, the main file first. */
export function editableFiles(spec: SpecInput): readonly string[] {
  if (!isTla(spec)) {
    // A part stays while its first line is being edited. Imported and refined files begin with `spec`.
    const parts = Object.entries(spec.files ?? {}).filter(([, text]) => !/^\s*spec\s/m.test(text));
    return [spec.file, ...parts.map(([name]) => name)];
  }
  return [...new Set([spec.file, configOf(spec), ...Object.keys(spec.files ?? {}).filter((name) => !isConfig(name))])];
}

/** Returns the files of a spec as the language service needs them for one that the editor shows. */
export function seenFrom(spec: SpecInput, file: string): SpecInput {
  if (file === spec.file) return spec;
  return { ...spec, file, text: textOf(spec, file), files: { ...spec.files, [spec.file]: spec.text } };
}

export function textOf({ file, text, files = {} }: SpecInput, name: string): string {
  return name === file ? text : Object.hasOwn(files, name) ? (files[name] ?? "") : "";
}

export function withText(spec: SpecInput, name: string, text: string): SpecInput {
  return name === spec.file ? { ...spec, text } : { ...spec, files: { ...spec.files, [name]: text } };
}

/** Returns the names of the files whose texts differ. The editor does not keep CRLF line ends. */
export function changedFiles(spec: SpecInput, other: SpecInput): readonly string[] {
  const differ = (one: string, two: string): boolean => one.replaceAll("\r\n", "\n") !== two.replaceAll("\r\n", "\n");
  const others = Object.keys({ ...spec.files, ...other.files });
  return [
    ...(differ(spec.text, other.text) ? [spec.file] : []),
    ...others.filter((name) => name !== spec.file && differ(textOf(spec, name), textOf(other, name))),
  ];
}

/** Returns a spec in which these files are as in another one. Those that the other one lacks are removed. */
export function withFilesOf(spec: SpecInput, other: SpecInput, names: readonly string[]): SpecInput {
  const copied = names.reduce((each, name) => withText(each, name, textOf(other, name)), spec);
  const isKept = (name: string): boolean => !names.includes(name) || Object.hasOwn(other.files ?? {}, name);
  const files = copied.files && Object.fromEntries(Object.entries(copied.files).filter(([name]) => isKept(name)));
  return { ...copied, ...(files && { files }) };
}

/** Returns a spec with the texts of another one. */
export function withTextsOf(spec: SpecInput, { text, files }: SpecInput): SpecInput {
  return { ...spec, text, ...((files ?? spec.files) && { files }) };
}
