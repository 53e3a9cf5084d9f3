import {
  type Diagnostic,
  error,
  type Hint,
  joinCode,
  joinList,
  type Note,
  suggestionHint,
} from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { type AnySymbol, declarationNote } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { boundText, quote, shortText } from "./quote-expression.js";

/* E03xx: types. `is` and `has` are descriptions of types: "a set of Proc". */

/** "`x` is a set of Proc, but `+` adds ints" */
export function mismatch(e: ast.Expr, is: string, but: string, hint?: Hint): Diagnostic {
  return error("E0301", e.span, `${quote(e)} is ${is}, but ${but}`, { hint });
}

/** An expression that is used as a condition about states. `type`: its type in the syntax of the language. */
export function notACondition(span: Span, text: string, type: string): Diagnostic {
  return error("E0301", span, `\`${text}\` is of type \`${type}\`, but a condition must be a bool`);
}

export function incomparable(span: Span, operator: string, left: string, right: string, hint?: string): Diagnostic {
  return error("E0302", span, `\`${operator}\` compares values of one type, not ${left} with ${right}`, { hint });
}

/** `union`, `++` and similar operators on two collections with different element types. */
export function differentElements(span: Span, operator: string, left: string, right: string): Diagnostic {
  const message = `\`${operator}\` needs elements of one type on both sides, not \`${left}\` and \`${right}\``;
  return error("E0302", span, message);
}

/** The two branches of an `if`, the arms of a `match`, the elements of a collection. */
export function differentParts(
  span: Span,
  what: string,
  first: string,
  other: string,
  at: Span,
  hint?: string,
): Diagnostic {
  return error("E0303", span, `${what} must have the same type, but this is ${other}`, {
    notes: [{ message: `this is ${first}`, span: at }],
    hint,
  });
}

export function unknownField(name: ast.Name, is: string, known: readonly string[]): Diagnostic {
  return error("E0304", name.span, `${is} has no field \`${name.text}\``, { hint: suggestionHint(name.text, known) });
}

export function unknownVariantField(name: ast.Name, variant: string, fields: readonly string[]): Diagnostic {
  const list = fields.length === 0 ? `write \`${variant}\`, which has no fields` : `it has ${joinCode(fields)}`;
  const unknown = unknownField(name, `\`${variant}\``, fields);
  return { ...unknown, hint: unknown.hint ?? list };
}

export function noFields(name: ast.Name, target: ast.Expr, is: string, hint: string | undefined): Diagnostic {
  return error("E0304", name.span, `${quote(target)} is ${is}, which has no fields`, { hint });
}

/** `m.f` where only some variants have the field. */
export function fieldNotShared(name: ast.Name, target: ast.Expr, without: readonly string[]): Diagnostic {
  const variants = joinCode(without);
  const has = without.length === 1 ? "has" : "have";
  return error("E0304", name.span, `${quote(target)} may be ${variants}, which ${has} no field \`${name.text}\``, {
    hint: `name the field in a pattern, after \`is\`, in a \`match\` or in a binder: \`V(${name.text}: x)\``,
  });
}

export function fieldOfSeveralTypes(name: ast.Name, type: string): Diagnostic {
  return error("E0304", name.span, `the variants of ${type} have fields \`${name.text}\` of different types`, {
    hint: "use `match`",
  });
}

export function missingFields(span: Span, type: string, missing: readonly string[]): Diagnostic {
  const [fields, are] = missing.length === 1 ? ["field", "is"] : ["fields", "are"];
  const names = joinCode(missing);
  return error("E0304", span, `the ${fields} ${names} of ${type} ${are} missing here`);
}

export function notHandled(span: Span, cases: readonly string[]): Diagnostic {
  const names = joinList(cases.map((text) => (text === "_" ? "all other values" : `\`${text}\``)));
  return error("E0305", span, `this \`match\` has no case for ${names}`, {
    hint: "the design may lack this case, so add it. Write `_:` only if the real system treats all other values alike",
  });
}

export function armNeverTaken(span: Span): Diagnostic {
  return error("E0306", span, "this case is never reached: the patterns above it match everything");
}

/** `== e` in the pattern of a `let` or a `match`. */
const HOW_TO_COMPARE = {
  let: "after the `let`, with `assert` or `if`",
  match: "with an `if`",
  def: "with an `if`",
  linearizable: "after `when`",
};

export function comparesInPattern(value: ast.Expr, where: keyof typeof HOW_TO_COMPARE): Diagnostic {
  return error("E0307", value.span, `a pattern in a \`${where}\` cannot compare with \`==\``, {
    hint: `give the part a name, and compare it ${HOW_TO_COMPARE[where]}`,
  });
}

/** `what`: "`any`", "a quantifier", "the keys of a function". */
export function notFinite(span: Span, what: string, type: string, reason: string, hint?: string): Diagnostic {
  return error("E0308", span, `${what} needs a finite type, and ${type} is not finite${reason}`, { hint });
}

export function noneNotPossible(span: Span, but: string, hint?: Hint): Diagnostic {
  return error("E0309", span, `\`none\` is not possible here: ${but}`, {
    hint: hint ?? "for a value that can be missing, declare the type `T?`",
  });
}

export function neverNone(span: Span, value: ast.Expr, is: string): Diagnostic {
  return error("E0309", span, `${quote(value)} is ${is}, which is never \`none\``, {
    hint: "for a value that can be missing, declare the type `T?`",
  });
}

/** Replaces the hint to declare `T?` if the argument of `range` has such values already. */
export function withoutNoneInRange(diagnostic: Diagnostic, argument: ast.Expr): Diagnostic {
  const hint = `\`range\` leaves out \`none\`: it has only the other values of ${quote(argument)}`;
  return diagnostic.code === "E0309" ? { ...diagnostic, hint } : diagnostic;
}

/** The name of a type in the position of one of its values. */
export function typeAsValue(e: ast.Expr, but: string, hint: string): Diagnostic {
  return error("E0310", e.span, `${quote(e)} is a type, so it means the set of its values, but ${but}`, { hint });
}

export function twiceOptional(span: Span, type: string): Diagnostic {
  return error("E0312", span, `${type} can already be \`none\`: there is no \`??\``);
}

export function onlyAfterType(span: Span, what: "variants" | "symmetric"): Diagnostic {
  const noun = what === "variants" ? "variants" : "`symmetric` types";
  return error("E0313", span, `${noun} need a declaration of their own: \`type T = …\``);
}

/** The order may be the bug, so the hint first offers to keep it. */
export function unlessOrdered(type: string, instead: string): string {
  return `if the real system uses an order, declare ${type} as a range. Only if it uses none, ${instead}`;
}

/** `instead`: an equivalent without an order, as a clause. */
export function orderOfSymmetric(span: Span, what: string, type: string, instead?: string): Diagnostic {
  return error("E0314", span, `${what} depends on the order of the values of ${type}, which are interchangeable`, {
    hint: instead ?? unlessOrdered(type, "let a step try each with `pick`"),
  });
}

/**
 * `target`: the variable, or part of one, that several iterations write, or that one reads and others write. `name`:
 * the loop variable of the `for`; undefined if it is a pattern. `outer`: the part of `target` that has a meaning before
 * the loop.
 */
export function sharedInSymmetricFor(
  target: ast.Expr,
  access: "written" | "read",
  name: string | undefined,
  type: string,
  outer: ast.Expr,
): Diagnostic {
  const key = name === undefined ? "a name for the whole value" : `\`${name}\``;
  const was = shortText(outer) === undefined ? "" : `, as in \`let was = ${shortText(outer)}\``;
  const hint =
    access === "written" ? `assign ${quote(outer)} once, outside the \`for\`` : `read it before the \`for\`${was}`;
  return error(
    "E0314",
    target.span,
    `a \`for\` over values of ${type}, which are interchangeable, ` +
      `can only access entries indexed by ${key} in a variable that it changes`,
    { hint: unlessOrdered(type, hint) },
  );
}

export function isUndetermined({ code }: Diagnostic): boolean {
  return code === "E0315";
}

export function undeterminedType(e: ast.Node, what: string, hint: string): Diagnostic {
  return error("E0315", e.span, `the type of ${what} cannot be inferred here`, { hint });
}

export function notIndexable(target: ast.Expr, is: string, hint: string | undefined): Diagnostic {
  return error("E0316", target.span, `${quote(target)} is ${is}: only functions and sequences have \`[…]\``, {
    hint,
  });
}

/** `s[a..b] := e` */
export function sliceAssigned(span: Span, target: ast.Expr, { left, right }: ast.ExprNode<"binary">): Diagnostic {
  const name = shortText(target) ?? "s";
  const parts = `${name}[1..${boundText(left)} - 1] ++ … ++ ${name}[${boundText(right)} + 1..len(${name})]`;
  return error("E0213", span, "only one element of a sequence can be assigned at a time", {
    hint: `assign the whole sequence: \`${name} := ${parts}\``,
  });
}

/** `m.f := e` where m has variants. */
export function variantAssigned(target: ast.ExprNode<"field">): Diagnostic {
  return error("E0213", target.span, "a field of a variant cannot be assigned, only read", {
    hint: `assign the whole value: \`${shortText(target.target) ?? "m"} := V(…)\``,
  });
}

/** A function literal whose keys do not have the key type of the function. */
export function wrongKeys(span: Span, are: string, should: string): Diagnostic {
  return error("E0317", span, `the keys here are ${are}, but those of this function are ${should}`);
}

/** `m[a, b]` where the key is not such a tuple. `isNested`: the values of the function are functions. */
export function keyCount(span: Span, target: ast.Expr, key: string, given: number, isNested: boolean): Diagnostic {
  const hint = isNested ? "for a function of functions, write `m[a][b]`" : undefined;
  return error("E0317", span, `a key of ${quote(target)} is ${key}, not a tuple of ${given}`, { hint });
}

export function patternMismatch(span: Span, pattern: string, is: string): Diagnostic {
  return error("E0318", span, `this pattern is for ${pattern}, but the value is ${is}`);
}

export function fieldCount(span: Span, variant: AnySymbol, fields: readonly string[], given: number): Diagnostic {
  const has = fields.length === 0 ? "no fields" : fields.length === 1 ? "one field" : `${fields.length} fields`;
  const use = fields.length === 0 ? variant.name : `${variant.name}(${fields.join(", ")})`;
  const byName = fields.length < 2 ? "" : `, or name the needed ones: \`${variant.name}(${fields[0]}: x)\``;
  return error(
    "E0319",
    span,
    `\`${variant.name}\` has ${has}, but ${given === 0 ? "none" : given} ${given === 1 ? "is" : "are"} named`,
    {
      notes: declarationNote(variant),
      hint: `write \`${use}\`, with \`_\` for fields that are not needed${byName}`,
    },
  );
}

/** `c` for `c[k]`, or `c[k]` for `c`. */
export function channelKey(span: Span, channel: AnySymbol, keys: string | undefined): Diagnostic {
  const notes: readonly Note[] = declarationNote(channel);
  return keys === undefined
    ? error("E0320", span, `\`${channel.name}\` is a single mailbox, without keys`, {
        notes,
        hint: `write \`${channel.name}\``,
      })
    : error("E0320", span, `\`${channel.name}\` has one mailbox for each ${keys}: choose one`, {
        notes,
        hint: `write \`${channel.name}[…]\``,
      });
}
