/* Texts of TLA+ expressions, with the parentheses that their operators need. */

import type { Representation } from "../translate/representation.js";

/** From loose to tight. An `open` expression extends as far right as it can. A `signed` one is `-a` or `a % b`. */
const LEVELS = ["open", "arrow", "junction", "relation", "set", "signed", "sum", "product", "closed"] as const;
type Level = (typeof LEVELS)[number];

export interface Formula {
  readonly text: string;
  readonly level: Level;
  readonly operator?: string;
  readonly operands?: readonly Formula[];
  /** How the translation holds the value, if that is known. */
  readonly of?: Representation | undefined;
  /** If this is false, the translation has `none`, and TLA+ has no value. */
  readonly defined?: Formula | undefined;
}

/** Thrown for an expression that has no meaning in the module, such as the order of model values. */
export class Unprintable extends Error {}

export function unprintable(): never {
  throw new Unprintable();
}

export const closed = (text: string, of?: Representation): Formula => ({ text, level: "closed", of });
export const [TRUE, FALSE] = [closed("TRUE"), closed("FALSE")];
export const list = (items: readonly Formula[]): string => items.map(({ text }) => text).join(", ");
export const call = (name: string, ...items: readonly Formula[]): Formula => closed(`${name}(${list(items)})`);

/** Returns the text as an operand of an operator of this level. */
export function within(level: Level, { text, level: own }: Formula): string {
  return LEVELS.indexOf(own) > LEVELS.indexOf(level) ? text : `(${text})`;
}

export const tight = (formula: Formula): string => within("product", formula);
export const prefix = (name: string, set: Formula): Formula => ({ text: `${name} ${tight(set)}`, level: "set" });
export const number = (value: number): Formula => ({ text: `${value}`, level: value < 0 ? "signed" : "closed" });

export function infix(level: Level, operator: string, ...operands: readonly Formula[]): Formula {
  return { text: operands.map((each) => within(level, each)).join(` ${operator} `), level, operator, operands };
}

export const relation = (left: Formula, operator: string, right: Formula) => infix("relation", operator, left, right);

export function arithmetic(left: Formula, operator: string, right: Formula): Formula {
  if (operator === "min" || operator === "max")
    return conditional(relation(left, operator === "min" ? "<" : ">", right), left, right);
  if (operator === "mod") return { ...infix("product", "%", left, right), level: "signed" };
  if (operator === "*" || operator === "div") return infix("product", operator === "*" ? "*" : "\\div", left, right);
  return { text: `${within("signed", left)} ${operator} ${within("sum", right)}`, level: "sum" };
}

function junction(operator: string, neutral: Formula, dominant: Formula, items: readonly Formula[]): Formula {
  const flat = items.flatMap((each) => (each.operator === operator && each.operands) || each);
  const byText = new Map(flat.map((each) => [each.text, each]));
  byText.delete(neutral.text);
  if (byText.has(dominant.text)) return dominant;
  return byText.size > 1 ? infix("junction", operator, ...byText.values()) : ([...byText.values()][0] ?? neutral);
}

export const and = (...items: readonly Formula[]): Formula => junction("/\\", TRUE, FALSE, items);
export const or = (...items: readonly Formula[]): Formula => junction("\\/", FALSE, TRUE, items);

const OPPOSITES = ["=", "#", "\\in", "\\notin", "<", ">=", ">", "<="];

export function not(formula: Formula): Formula {
  const { text, operator = "", operands = [] } = formula;
  if (text === TRUE.text || text === FALSE.text) return text === TRUE.text ? FALSE : TRUE;
  const opposite = OPPOSITES[OPPOSITES.indexOf(operator) ^ 1];
  return opposite ? infix("relation", opposite, ...operands) : { text: `~${tight(formula)}`, level: "relation" };
}

export function implies(premise: Formula, conclusion: Formula): Formula {
  const [inner, last] = (conclusion.operator === "=>" && conclusion.operands) || [];
  if (inner && last) return implies(and(premise, inner), last);
  if (conclusion.text === FALSE.text) return not(premise);
  return premise.text === TRUE.text ? conclusion : infix("arrow", "=>", premise, conclusion);
}

export function conditional(test: Formula, then: Formula, otherwise: Formula): Formula {
  if (test.text === TRUE.text || then.text === otherwise.text) return then;
  if (otherwise.text === FALSE.text) return and(test, then);
  if (then.text === TRUE.text) return or(test, otherwise);
  if (then.text === FALSE.text) return and(not(test), otherwise);
  if (otherwise.text === TRUE.text) return implies(test, then);
  const text = `IF ${within("open", test)} THEN ${within("open", then)} ELSE ${otherwise.text}`;
  return { text, level: "open", operator: "IF", operands: [test, then, otherwise], of: then.of ?? otherwise.of };
}

export function isAmong(value: Formula, items: readonly Formula[]): Formula {
  const [only, other] = items;
  return only && !other ? relation(value, "=", only) : relation(value, "\\in", closed(`{${list(items)}}`));
}
