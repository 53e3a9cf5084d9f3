/** The element of the one-file explorer that holds a run. */
const RUN_ELEMENT = /(<script type="application\/json" id="run">)[^<]*/;

/**
 * Returns the one-file explorer with this run in it. Text of the spec cannot end the element, because `<` is escaped.
 *
 * @throws Error if the document is not the one-file explorer
 */
export function embedRun(page: string, run: object): string {
  if (!RUN_ELEMENT.test(page)) throw new Error("The document has no element for a run.");
  const escapeSign = (sign: string): string => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`;
  const escaped = JSON.stringify(run).replace(/[<\u2028\u2029]/g, escapeSign);
  return page.replace(RUN_ELEMENT, (_, tag: string) => tag + escaped);
}

/** Returns the address of a hosted explorer, to which a link adds its fragment; undefined if the text is none. */
export function readLinkBase(text: string): string | undefined {
  const [address = ""] = text.trim().split("#");
  // A name and a password before the host would be in every link.
  return /^https?:\/\/[^\s/?@\\]+([/?]\S*)?$/i.test(address) && URL.canParse(address) ? address : undefined;
}
