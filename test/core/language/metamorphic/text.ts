/*
 * A random spec is a function from a style to its text. Each construct prints itself, and knows its other spellings.
 * So no change of a text needs the parser, the type checker or any other part of src/.
 */

export type Change =
  | "symmetry"
  | "inlining"
  | "parameters"
  | "order"
  | "names"
  | "constants"
  | "quantifiers"
  | "always"
  | "refinement"
  | "itself"
  | "constraints"
  | "naming"
  | "sides"
  | "outside"
  | "import"
  | "short forms";

export interface Style {
  readonly changes: readonly Change[];
  /** `meaning`: a part of the abstract spec, as a predicate in the concrete one. */
  readonly role: "concrete" | "abstract" | "meaning";
  /** Texts that replace names. */
  readonly values: Readonly<Record<string, string>>;
  /** Ends each bound name in an inlined body, because a name cannot shadow another. */
  readonly suffix: string;
  readonly nextNumber: () => number;
  /** Collects the declarations that the text uses, by name. */
  readonly needed: Map<string, string>;
  /** Chooses among a part and its simpler replacements. */
  readonly choose: (alternatives: readonly unknown[]) => number;
}

export type Text = string | ((style: Style) => string);

export function print(text: Text, style: Style): string {
  return typeof text === "string" ? text : text(style);
}

export function t(strings: TemplateStringsArray, ...parts: readonly Text[]): Text {
  return (style) => strings.map((string, at) => string + print(parts[at] ?? "", style)).join("");
}

/** Joins the parts that are not empty. */
export function join(parts: readonly Text[], separator = ", "): Text {
  return (style) => parts.flatMap((part) => print(part, style) || []).join(separator);
}

export function argumentList(parts: readonly Text[]): Text {
  return parts.length === 0 ? "" : t`(${join(parts)}${byChange("short forms", "", ",")})`;
}

export function byChange(change: Change, plain: Text, changed: Text): Text {
  return (style) => print(style.changes.includes(change) ? changed : plain, style);
}

export function byRole(concrete: Text, abstract: Text, meaning = abstract): Text {
  return (style) => print({ concrete, abstract, meaning }[style.role], style);
}

export function inAnyOrder(parts: readonly Text[], separator = ", "): Text {
  return byChange("order", join(parts, separator), join(parts.toReversed(), separator));
}

/** Prints the first alternative, unless shrinking has chosen another. */
export function shrinkable(...alternatives: readonly Text[]): Text {
  return (style) => print(alternatives[style.choose(alternatives)] ?? "", style);
}

/** Prints a name, and adds its declaration to the spec. */
export function declared(name: string, declaration: Text): Text {
  return (style) => {
    if (!style.needed.has(name)) style.needed.set(name, print(declaration, { ...style, values: {}, suffix: "" }));
    return name;
  };
}

export function substitute(body: Text, values: readonly (readonly [name: string, value: Text])[]): Text {
  return (style) => {
    const printed = Object.fromEntries(values.map(([name, value]) => [name, print(value, style)]));
    return print(body, { ...style, values: { ...style.values, ...printed } });
  };
}

/** Gives each copy of a text a name of its own. */
export function withNewName(use: (name: string) => Text): Text {
  return (style) => print(use(`y${style.nextNumber()}`), style);
}

/** Prints a file. The names that end in a digit are those that can be renamed. */
export function printSpec(declarations: readonly Text[], options: Pick<Style, "changes" | "role" | "choose">): string {
  let count = 0;
  const style: Style = { ...options, values: {}, suffix: "", nextNumber: () => count++, needed: new Map() };
  const lines = declarations.map((each) => print(each, style));
  const text = print(t`spec Random\n${inAnyOrder([...style.needed.values(), ...lines], "\n")}\n`, style);
  return options.changes.includes("names") ? text.replaceAll(/\b[A-Za-z]\w*\d\b/g, rename) : text;
}

/** Reverses the alphabetical order of names. */
function rename(name: string): string {
  const mirror = (sum: number) => (character: string) => String.fromCharCode(sum - character.charCodeAt(0));
  return name.replaceAll(/[a-z]/g, mirror(219)).replaceAll(/[A-Z]/g, mirror(155)).replaceAll(/\d/g, mirror(105));
}
