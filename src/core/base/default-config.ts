/** Begins the text that stands in for the configuration of a TLA+ module without one. Saved runs store that text. */
export const DEFAULT_CONFIG = "\\* The module has no configuration, so Everystep takes this one.\n";

/** Returns the entries of such a text. Undefined for a configuration of the user. */
export function defaultEntriesOf({ text }: { readonly text: string }): readonly string[] | undefined {
  const entries = text.startsWith(DEFAULT_CONFIG) ? text.trimEnd().split("\n").slice(1) : undefined;
  // The explorer lets the user edit it.
  const isUnedited = entries?.every((line) => /^(SPECIFICATION|INIT|NEXT|CONSTANT defaultInitValue =) \w+$/.test(line));
  return isUnedited ? entries : undefined;
}
