/*
 * Signs that have another form in the language. Some are variants of the language's own signs: papers, word processors,
 * chats and East Asian keyboards produce them, and the formatter replaces them. The others belong to other languages,
 * where they may bind or round differently.
 */

const TYPOGRAPHIC: Readonly<Record<string, string>> = {
  "∧": "and",
  "∨": "or",
  "¬": "not",
  "≠": "!=",
  "≤": "<=",
  "⩽": "<=",
  "≥": ">=",
  "⩾": ">=",
  "∈": "in",
  "∉": "not in",
  "⊆": "subset of",
  "∪": "union",
  "∩": "intersect",
  "∖": "\\",
  "→": "->",
  "⟶": "->",
  "⇒": "=>",
  "⟹": "=>",
  "⇔": "<=>",
  "⟺": "<=>",
  "↔": "<=>",
  "↝": "~>",
  "⇝": "~>",
  "∀": "forall",
  "∃": "exists",
  "□": "always",
  "◇": "eventually",
  "◊": "eventually",
  "∅": "{}",
  "≔": ":=",
  "←": ":=",
  "×": "*",
  "·": "*",
  "÷": "div",
  "−": "-",
  "–": "-",
  "—": "-",
  "…": "..",
  "↦": ":",
  "′": "'",
  "’": "'",
  "‘": "'",
  "、": ",",
  "。": ".",
};

const FOREIGN: Readonly<Record<string, string>> = {
  "&&": "and",
  "&": "and",
  "/\\": "and",
  "||": "or",
  "\\/": "or",
  "!": "not",
  "~": "not",
  "#": "!=",
  "/=": "!=",
  "=/=": "!=",
  "≡": "==",
  "/": "div",
  "%": "mod",
};

export interface NativeSign {
  readonly text: string;
  /** True if the sign is only a variant of the language's own. */
  readonly isTypographic: boolean;
}

/** Returns the language's form of a sign, if it has one. */
export function nativeSign(sign: string): NativeSign | undefined {
  const narrow = sign.normalize("NFC").replace(/[\uff01-\uff5e]/g, halfWidth);
  const foreign = FOREIGN[narrow];
  if (foreign !== undefined) return { text: foreign, isTypographic: false };
  const text = TYPOGRAPHIC[narrow] ?? (/^[!-~]+$/.test(narrow) && narrow !== sign ? narrow : undefined);
  return text === undefined ? undefined : { text, isTypographic: true };
}

/** Returns the ASCII form. The full-width forms are in the order of ASCII. */
function halfWidth(sign: string): string {
  return String.fromCharCode(sign.charCodeAt(0) - 0xfee0);
}
