import { inhabited, printBound } from "./bounds.js";
import { draft } from "./draft.js";
import type { Atom, Representation } from "./representation.js";
import { call, ERROR, ifElse } from "./text.js";
import { keyOf, onlyAtomOf, optionOf, type Part, type PartOf, type Type } from "./types.js";

/* How a type is declared in the text. */

export const atomId = (atom: string): string => draft.global(atom.startsWith('"') ? "s" : "m", atom);
export const fieldId = (name: string): string => draft.global("f", name);
export const atomOf = (atom: string): Atom => (atom.startsWith('"') ? { string: atom.slice(1) } : { variant: atom });
export const isBoxed = (part: PartOf<"function">): boolean => !part.isTotal && part.of.length > 1;
export const variantId = (type: Type, part: Part): string =>
  draft.global("V", "of", `${type.indexOf(part)} ${keyOf(type)}`);

/** Returns the arguments of a variant: fields of a record, or else the whole value. A sole atom needs none. */
export function argumentsOf(part: Part): readonly { readonly name: string; readonly type: Type }[] {
  const all =
    part.kind === "record"
      ? part.names.map((name, i) => ({ name, type: part.items[i] ?? [] }))
      : [{ name: part.kind, type: [part] }];
  return all.filter(({ type }) => onlyAtomOf(type) === undefined);
}

function declare(type: Type, body: () => string): string {
  const id = draft.global("T", type.length > 1 ? "mixed" : (type[0]?.kind ?? ""), keyOf(type));
  if (!draft.declarations.has(id)) draft.declarations.set(id, { text: `type ${id} = ${body()}`, type });
  return id;
}

export function printType(type: Type): string {
  const option = optionOf(type);
  if (option !== undefined) return `(${printPart(option.some)})?`;
  if (type.length < 2) return type[0] === undefined ? "bool" : printPart(type[0]);
  const fields = (part: Part) => argumentsOf(part).map((each) => `${fieldId(each.name)}: ${printType(each.type)}`);
  return declare(type, () => type.map((part) => call(variantId(type, part), fields(part))).join(" | "));
}

function printPart(part: Part): string {
  switch (part.kind) {
    case "boolean":
      return "bool";
    case "integer": {
      const { lo, hi } = inhabited(part);
      if (lo === undefined) return "int";
      if (hi === undefined) return `(${printBound(lo)}..)`;
      return declare([{ ...part, lo, hi }], () => `${printBound(lo)}..${printBound(hi)}`);
    }
    case "atom": {
      const atoms = draft.enumOf(part.atoms[0] ?? "");
      // An enum needs two members.
      const spare = atoms.length > 1 ? [] : [draft.global("unused", `${atoms}`)];
      return declare([{ ...part, atoms }], () => [...atoms.map(atomId), ...spare].join(" | "));
    }
    case "element":
      return part.sort.id;
    case "set":
      return `(set of ${printType(part.of)})`;
    case "sequence":
      return `(seq of ${printType(part.of)})`;
    case "tuple":
      return `(${part.items.map(printType).join(", ")})`;
    case "record":
      return printRecord(part, part.items.map(printType));
    case "function": {
      const of = printType(part.of);
      return `(${printType(part.key)} -> ${part.isTotal ? of : isBoxed(part) ? `{v: ${of}}?` : `(${of})?`})`;
    }
  }
}

export function printRecord({ names }: PartOf<"record">, items: readonly string[]): string {
  return `{${names.map((name, i) => `${fieldId(name)}: ${items[i]}`).join(", ")}}`;
}

/** Returns the set of all values of the declared type, which must be finite. */
export function allOf(type: Type): string {
  const text = printType(type);
  return /^\w+$/.test(text) ? text : declare(type, () => text);
}

/** States the type of a text, where the compiler would infer a narrower one. */
export function typed(text: string, type: Type): string {
  const id = draft.global("as", "type", keyOf(type));
  const written = printType(type);
  draft.declarations.set(id, { text: `def ${id}(x_0: ${written}): ${written} = x_0` });
  return `${id}(${text})`;
}

/** Returns the value of an option; an error if that is `none`. */
export function present(text: string, type: Type): string {
  const id = draft.global("as", "present", `? ${keyOf(type)}`);
  const written = printType(type);
  draft.declarations.set(id, {
    text: `def ${id}(x_0: (${written})?): ${written} = ${ifElse("x_0 == none", ERROR, "x_0")}`,
  });
  return `${id}(${text})`;
}

/** Returns some value of the declared type. */
export function blankOf(type: Type): string {
  const [part] = type;
  if (optionOf(type) !== undefined) return "none";
  if (part === undefined) return "false";
  if (type.length > 1)
    return call(
      variantId(type, part),
      argumentsOf(part).map((each) => blankOf(each.type)),
    );
  switch (part.kind) {
    case "integer": {
      const { lo } = inhabited(part);
      return lo === undefined ? "0" : printBound(lo);
    }
    case "atom":
      return atomId(part.atoms[0] ?? "");
    case "tuple":
      return `(${part.items.map(blankOf).join(", ")})`;
    case "record":
      return printRecord(part, part.items.map(blankOf));
    case "function":
      return part.isTotal ? `[_: ${blankOf(part.of)}]` : "[]";
    default:
      return { boolean: "false", element: "1", set: "{}", sequence: "[]" }[part.kind];
  }
}

export function representationOf(type: Type): Representation {
  const option = optionOf(type);
  if (option !== undefined) return { kind: "option", none: atomOf(option.none), of: represent(option.some) };
  if (type.length < 2) return type[0] === undefined ? { kind: "nothing" } : represent(type[0]);
  const variants = type.map((part) => {
    const names = argumentsOf(part).map(({ name }) => name);
    const stores = part.kind === "record" || names.length === 0 ? names : ("value" as const);
    return { id: variantId(type, part), of: represent(part), stores };
  });
  return { kind: "union", variants };
}

function represent(part: Part): Representation {
  const { kind } = part;
  switch (kind) {
    case "atom":
      return { kind, possible: part.atoms.map(atomOf) };
    case "element":
      return { kind, sort: part.sort.name };
    case "set":
    case "sequence":
      return { kind, of: representationOf(part.of) };
    case "tuple":
      return { kind, items: part.items.map(representationOf) };
    case "record":
      return {
        kind,
        fields: part.names.map((name, i) => ({ name, id: fieldId(name), of: representationOf(part.items[i] ?? []) })),
      };
    case "function": {
      const both = { key: representationOf(part.key), of: representationOf(part.of) };
      return part.isTotal ? { kind, ...both } : { kind: "map", ...both, isBoxed: isBoxed(part) };
    }
    default:
      return { kind };
  }
}
