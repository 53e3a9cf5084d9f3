/** Begins the text that stands in for the configuration of a TLA+ module without one. Saved runs store that text. */
export const DEFAULT_CONFIG = "\\* The module has no configuration, so Everystep takes this one.\n";

/** Returns the entries of such a text. Undefined for a configuration of the user. */
export function defaultEntriesOf({ text }: { readonly text: string }): readonly string[] | undefined {
  return text.startsWith(DEFAULT_CONFIG) ? text.split("\n").slice(1, -1) : undefined;
}
