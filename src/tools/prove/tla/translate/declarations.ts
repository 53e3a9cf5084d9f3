import { inhabited, writeBound } from "./bounds.js";
import {
  bare,
  brackets,
  call,
  collection,
  ERROR,
  FALSE,
  fieldOf,
  ifElse,
  make,
  NONE,
  named,
  natural,
  table,
  WILDCARD,
} from "./code.js";
import { draft } from "./draft.js";
import type { Code } from "./node.js";
import type { Atom, Representation } from "./representation.js";
import { keyOf, onlyAtomOf, optionOf, type Part, type PartOf, type Type } from "./types.js";

/* How a type is declared in `.steps`. */

const BOX = "v";
export const PARAMETER = named("x_0");

export const atomId = (atom: string): string => draft.global(atom.startsWith('"') ? "s" : "m", atom);
export const writeAtom = (atom: string): Code => make({ kind: "atom", id: atomId(atom), parts: [] });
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

export const boxed = (inside: Code): Code => make({ kind: "record", fields: [BOX], parts: [inside] });
export const unboxed = (box: Code): Code => fieldOf(box, BOX);
const optional = (of: Code): Code => make({ kind: "optionType", parts: [of] });

function writeVariant(id: string, args: ReturnType<typeof argumentsOf> = []): Code {
  return make({
    kind: "variant",
    id,
    fields: args.map(({ name }) => fieldId(name)),
    parts: args.map(({ type }) => writeType(type)),
  });
}

function declare(type: Type, body: () => Code): Code {
  const id = draft.global("T", type.length > 1 ? "mixed" : (type[0]?.kind ?? ""), keyOf(type));
  if (!draft.declarations.has(id)) draft.declarations.set(id, { line: { kind: "type", id, type: body() }, type });
  return named(id);
}

export function writeType(type: Type): Code {
  const option = optionOf(type);
  if (option !== undefined) return optional(brackets(writePart(option.some)));
  if (type.length < 2) return type[0] === undefined ? named("bool") : writePart(type[0]);
  const variants = () => type.map((part) => writeVariant(variantId(type, part), argumentsOf(part)));
  return declare(type, () => make({ kind: "unionType", parts: variants() }));
}

function writePart(part: Part): Code {
  switch (part.kind) {
    case "boolean":
      return named("bool");
    case "integer": {
      const { lo, hi } = inhabited(part);
      if (lo === undefined) return named("int");
      if (hi === undefined) return make({ kind: "integersFrom", parts: [writeBound(lo)] });
      return declare([{ ...part, lo, hi }], () => bare("..", writeBound(lo), writeBound(hi)));
    }
    case "atom": {
      const atoms = draft.enumOf(part.atoms[0] ?? "");
      // An enum needs two members.
      const spare = atoms.length > 1 ? [] : [draft.global("unused", `${atoms}`)];
      const variants = () => [...atoms.map(atomId), ...spare].map((id) => writeVariant(id));
      return declare([{ ...part, atoms }], () => make({ kind: "unionType", parts: variants() }));
    }
    case "element":
      return named(part.sort.id);
    case "set":
      return make({ kind: "setType", parts: [writeType(part.of)] });
    case "sequence":
      return make({ kind: "sequenceType", parts: [writeType(part.of)] });
    case "tuple":
      return collection("tuple", part.items.map(writeType));
    case "record":
      return writeRecord(part, part.items.map(writeType));
    case "function": {
      const of = writeType(part.of);
      const entry = part.isTotal ? of : optional(isBoxed(part) ? boxed(of) : brackets(of));
      return make({ kind: "functionType", parts: [writeType(part.key), entry] });
    }
  }
}

export function writeRecord({ names }: PartOf<"record">, items: readonly Code[]): Code {
  return make({ kind: "record", fields: names.map(fieldId), parts: items });
}

/** Returns the set of all values of the declared type, which must be finite. */
export function allOf(type: Type): Code {
  const code = writeType(type);
  return code.kind === "name" ? code : declare(type, () => code);
}

/** Calls a definition with one parameter and a result of this type. */
export function callDefined(
  id: string,
  argument: Code,
  type: Type,
  define: (result: Code) => { from: Code; value: Code },
): Code {
  if (!draft.declarations.has(id)) {
    const result = writeType(type);
    draft.declarations.set(id, { line: { kind: "def", id, parameter: PARAMETER, type: result, ...define(result) } });
  }
  return call(id, [argument]);
}

/** States the type of an expression, where the compiler would infer a narrower one. */
export function typed(code: Code, type: Type): Code {
  const id = draft.global("as", "type", keyOf(type));
  return callDefined(id, code, type, (result) => ({ from: result, value: PARAMETER }));
}

/** Returns the value of an option; an error if that is `none`. */
export function present(code: Code, type: Type): Code {
  const id = draft.global("as", "present", `? ${keyOf(type)}`);
  return callDefined(id, code, type, (result) => ({
    from: optional(brackets(result)),
    value: ifElse(bare("==", PARAMETER, NONE), ERROR, PARAMETER),
  }));
}

/** Returns some value of the declared type. */
export function blankOf(type: Type): Code {
  const [part] = type;
  if (optionOf(type) !== undefined) return NONE;
  if (part === undefined) return FALSE;
  if (type.length > 1)
    return call(
      variantId(type, part),
      argumentsOf(part).map((each) => blankOf(each.type)),
    );
  switch (part.kind) {
    case "integer": {
      const { lo } = inhabited(part);
      return lo === undefined ? natural(0) : writeBound(lo);
    }
    case "atom":
      return writeAtom(part.atoms[0] ?? "");
    case "tuple":
      return collection("tuple", part.items.map(blankOf));
    case "record":
      return writeRecord(part, part.items.map(blankOf));
    case "function":
      return table(part.isTotal ? [[WILDCARD, blankOf(part.of)]] : []);
    case "boolean":
      return FALSE;
    case "element":
      return natural(1);
    default:
      return collection(part.kind, []);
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
    case "integer":
      return { kind, lo: part.lo, hi: part.hi };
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
