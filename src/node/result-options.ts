import { resolve } from "node:path";
import type { CheckOptions } from "../check/options.js";
import { listOptions, type OptionChanges } from "../core/base/advised-command.js";
import { languageOfFile } from "../core/contracts/language.js";
import type { OpenCheckpoint } from "./checkpoint-file.js";
import type { SpecOptions } from "./compile-file.js";
import { differentOptions } from "./errors.js";
import type { CheckSettings } from "./saved-file-types.js";

/** The options on which the result of a check depends. */
export type CheckFlags = SpecOptions &
  Pick<CheckOptions, "continue" | "maxStates" | "maxDepth" | "symmetry" | "reduce">;

/** Returns what a checkpoint stores of a check. */
export function settingsOf(file: string, digest: string, flags: CheckFlags): CheckSettings {
  return {
    file,
    path: resolve(file),
    digest,
    root: flags.root,
    model: flags.model,
    ...(flags.config !== undefined && { config: flags.config }),
    ...(flags.library !== undefined && { library: flags.library }),
    ...(languageOfFile(file) === "tla" && { pluscal: flags.pluscal ?? "auto" }),
    constants: Object.entries(flags.constants ?? {}),
    claims: flags.claims,
    continue: flags.continue ?? false,
    maxStates: flags.maxStates,
    maxDepth: flags.maxDepth,
    symmetry: flags.symmetry ?? true,
    ...(flags.reduce !== undefined && { reduce: flags.reduce }),
    ...(flags.deadlock === false && { deadlock: false }),
  };
}

/**
 * Returns the path of a checkpoint's spec: as the user gave it, if that still leads to the same file.
 *
 * @param named the path in the command, if it has one
 */
export function specPathOf({ file, path }: CheckSettings, named: string | undefined): string {
  if (named !== undefined) return named;
  return resolve(file) === path ? file : path;
}

/**
 * Returns the options of a checkpoint, for a command that must not change them.
 *
 * @throws CallError E0764 if the command gives another value
 */
export function restoreFlags(checkpoint: OpenCheckpoint, flags: CheckFlags): CheckFlags {
  const settings = checkpoint.fileHead.asked;
  refuseDifferentOptions(checkpoint, settingsOf(settings.file, "", flags), true);
  // Only these members of the file become options.
  const { root, model, config, library, claims, maxStates, maxDepth, symmetry } = settings;
  const constants = Object.fromEntries(settings.constants);
  return {
    root,
    model,
    config,
    library,
    pluscal: settings.pluscal,
    constants,
    claims,
    continue: settings.continue,
    maxStates,
    maxDepth,
    symmetry,
    reduce: settings.reduce,
    deadlock: settings.deadlock ?? true,
  };
}

/**
 * Refuses to save a search over the checkpoint of a different check.
 *
 * @throws CallError E0764 if any setting differs
 */
export function refuseDifferentOptions(
  { path, fileHead: { asked: settings } }: OpenCheckpoint,
  current: CheckSettings,
  mayOmit = false,
): void {
  const saved = optionsOf(settings);
  for (const [name, value] of optionsOf(current)) {
    if (mayOmit && value === undefined) continue;
    const before = saved.get(name);
    if (value !== before) throw differentOptions(path, before ?? `no \`${name}\``, value ?? `no \`${name}\``);
  }
}

/** Returns the options that a checkpoint stores, by name: their values, or whether a flag is given. */
export function storedOptionsOf(settings: CheckSettings): OptionChanges {
  const constants = settings.constants.toSorted(([one], [other]) => (one < other ? -1 : 1));
  return {
    "--root": [settings.root],
    "--model": [settings.model],
    "--config": [settings.config],
    "--library": settings.library ?? [],
    "--pluscal": settings.pluscal === "auto" ? [] : [settings.pluscal],
    "--const": constants.map(([name, value]) => `${name}=${value}`),
    // An empty list selects only deadlock. No list selects the claims of the model.
    "--claim": settings.claims?.length === 0 ? ["deadlock"] : (settings.claims ?? []),
    "--continue": settings.continue,
    "--max-states": [settings.maxStates?.toString()],
    "--max-depth": [settings.maxDepth?.toString()],
    "--no-symmetry": !settings.symmetry,
    "--no-deadlock": settings.deadlock === false,
    "--reduce": settings.reduce === true,
  };
}

/** Returns the options by name, in the syntax of the command line; undefined for those that are not given. */
function optionsOf(settings: CheckSettings): ReadonlyMap<string, string | undefined> {
  const texts = Object.entries(storedOptionsOf(settings)).map(([name, values]) => {
    const words = listOptions({ [name]: values }).map((option) => `\`${option.join(" ")}\``);
    return [name, words.join(" ") || undefined] as const;
  });
  return new Map(texts);
}
