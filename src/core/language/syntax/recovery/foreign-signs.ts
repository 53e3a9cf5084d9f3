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
  "≦": "<=",
  "⩽": "<=",
  "≥": ">=",
  "≧": ">=",
  "⩾": ">=",
  "∈": "in",
  "∉": "not in",
  "/∈": "not in",
  "∈/": "not in",
  "⊆": "subset of",
  "∪": "union",
  "∩": "intersect",
  "∖": "\\",
  "→": "->",
  "−→": "->",
  "⟶": "->",
  "⇒": "=>",
  "=⇒": "=>",
  "⟹": "=>",
  "⇔": "<=>",
  "⇐⇒": "<=>",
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
  "⟵": ":=",
  "←−": ":=",
  "∶=": ":=",
  "∶": ":",
  "∗": "*",
  "⋅": "*",
  "×": "*",
  "·": "*",
  "÷": "div",
  "−": "-",
  "\u2010": "-",
  "\u2011": "-",
  "\u2012": "-",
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

/** Signs of the font Symbol and two arrows of Wingdings, by their codes for private use. Other fonts differ. */
const FONT_CODES =
  "\uf0a3\uf0b3\uf0b9\uf0d9\uf0da\uf0d8\uf0de\uf0db\uf022\uf024" +
  "\uf0ce\uf0cf\uf0cd\uf0c8\uf0c7\uf0c6\uf0ac\uf0ae\uf0df\uf0e0";
const FONT_SIGNS = "≤≥≠∧∨¬⇒⇔∀∃∈∉⊆∪∩∅←→←→";

/** Returns advice on a character that cannot be shown. Removing it could change the meaning. */
export function hintOnCharacter(character: string): string {
  if (/^[\ufe00-\ufe0f]/.test(character)) return "remove it";
  if (/^[\u0337\u0338]/.test(character)) return "this stroke negates the sign beside it: use `not (…)`";
  const sign = FONT_SIGNS[FONT_CODES.indexOf(character)];
  if (sign === undefined) return "it may stand for a sign: type what the original text shows here";
  return `if the original text shows \`${sign}\` here, write \`${TYPOGRAPHIC[sign]}\``;
}

export interface NativeSign {
  readonly text: string;
  /** True if the sign is only a variant of the language's own. */
  readonly isTypographic: boolean;
}

/** Returns the language's form of a sign, if it has one. */
export function nativeSign(sign: string): NativeSign | undefined {
  const composed = sign.replace(/^[\u0337\u0338] ?(.)=?$|^(.) ?[\u0337\u0338]$/, "$1$2\u0338");
  const narrow = composed.normalize("NFC").replace(/[\uff01-\uff5e]/g, halfWidth);
  const foreign = FOREIGN[narrow];
  if (foreign !== undefined) return { text: foreign, isTypographic: false };
  const text = TYPOGRAPHIC[narrow] ?? (/^[!-~]+$/.test(narrow) && narrow !== sign ? narrow : undefined);
  return text === undefined ? undefined : { text, isTypographic: true };
}

/** Returns the ASCII form. The full-width forms are in the order of ASCII. */
function halfWidth(sign: string): string {
  return String.fromCharCode(sign.charCodeAt(0) - 0xfee0);
}
