/* Writes the commands that messages advise. They repeat the user's options, so that they run the same model. */

/** An option in its long form, with its value as it was typed. */
export type TypedOption = readonly [name: string] | readonly [name: string, value: string];

export type AdvisedCommand = "check" | "prove" | "simulate" | "test";

/** Options that replace the user's: their values, or whether a flag is given. An empty list drops an option. */
export type OptionChanges = Readonly<Record<string, boolean | readonly (string | undefined)[]>>;

/** Returns the user's options that a command repeats for a file or folder. */
type KeptOptions = (command: AdvisedCommand, path: string) => readonly TypedOption[];

let keptOptions: KeptOptions = () => [];

/** Sets the user's options for this thread. The library and the page have none. */
export function useOptions(kept: KeptOptions): void {
  keptOptions = kept;
}

export function listKeptOptions(command: AdvisedCommand, path: string): readonly TypedOption[] {
  return keptOptions(command, path);
}

export function listOptions(changes: OptionChanges): readonly TypedOption[] {
  return Object.entries(changes).flatMap(([name, values]): TypedOption[] => {
    if (typeof values === "boolean") return values ? [[name]] : [];
    return values.flatMap((value): TypedOption[] => (value ? [[name, value]] : []));
  });
}

/** Returns a command that can be pasted into a shell. With `--resume`, the path is left out. */
export function formatCommand(command: AdvisedCommand, path: string, changes: OptionChanges = {}): string {
  const kept = keptOptions(command, path).filter(([name]) => !(name in changes));
  const file = path.startsWith("-") ? `./${path}` : path;
  const words = [...("--resume" in changes ? [] : [file]), ...listOptions(changes).flat(), ...kept.flat()];
  return ["everystep", command, ...words.map((word) => quoteForShell(word))].join(" ");
}

/** A browser has no `process`. */
const host: { readonly process?: { readonly platform: string }; readonly Object: unknown } = globalThis;

/** Returns a text as one word of a command, for POSIX shells or those of Windows. */
export function quoteForShell(text: string, platform = host.process?.platform): string {
  if (platform === "win32") return /^[\p{L}\p{N}_./\\:=-]+$/u.test(text) ? text : `"${text.replaceAll('"', '\\"')}"`;
  return /^[\p{L}\p{N}_./:=+@-]+$/u.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
