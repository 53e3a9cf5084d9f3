import { present } from "../../core/base/present.js";
import type { Expr, Name, Spec, SpecData } from "../core.js";
import { accessOf, bodyOf, childrenOf, expressionsOf } from "../evaluate/index.js";
import { type LoadOptions, loadSpec } from "../modules/index.js";
import { knownKeysIn } from "./logs/known-keys.js";

/* Finds the variables of the environment that a model can read, from the places at which it uses `IOEnv`. */

/** Replaces the value of a variable if the model only tests whether it is set. */
const UNREAD_VALUE = "…";

interface Use {
  /** The name that is looked up; undefined for all variables. */
  readonly key: Expr | undefined;
  readonly readsValue: boolean;
}

/** Returns the variables that the model can read; undefined if it reads none, or has errors. */
export function readVariables(data: SpecData, options: LoadOptions): SpecData["environment"] {
  const loaded = loadSpec({ ...options, renewed: undefined });
  // An algorithm that differs from its translation is checked too.
  const renewed = [...loaded.algorithms].flatMap(([file, { doubt }]) => (doubt ? [file] : []));
  const specs = [loaded.spec, renewed.length > 0 ? loadSpec({ ...options, renewed }).spec : undefined];
  const valid = specs.filter((spec) => spec !== undefined);
  const uses = valid.flatMap(usesOf);
  if (uses.length === 0) return undefined;
  const knownKeys = knownKeysIn(valid.flatMap(expressionsOf));
  // A computed key can be any name if the model goes through all of them.
  const listsNames = uses.some(({ key }) => key === undefined);
  const entries = Object.entries(data.environment ?? {}).flatMap(([name, value]) => {
    const fits = ({ key }: Use): boolean =>
      key === undefined || (knownKeys(key)?.includes(name) ?? (listsNames || mayCompute(name, valid, data)));
    const own = uses.filter(fits);
    return own.length === 0 ? [] : [[name, own.some(({ readsValue }) => readsValue) ? value : UNREAD_VALUE]];
  });
  return Object.fromEntries(entries);
}

function usesOf(spec: Spec): readonly Use[] {
  const all = expressionsOf(spec);
  const records = spread(all, (expr) => expr.kind === "native" && accessOf(expr) === "environment");
  const isDomain = (expr: Expr) => expr.kind === "unary" && expr.operator === "domain" && records.has(expr.operand);
  const domains = spread(all, isDomain);
  return all.flatMap((expr) => {
    const passed = [...resultsOf(expr), ...bindingsOf(expr).map(([, value]) => value)];
    const operands = isDomain(expr) ? [] : childrenOf(expr).filter((child) => !passed.includes(child));
    return operands.flatMap((operand): Use[] => {
      if (!records.has(operand) && !domains.has(operand)) return [];
      return [{ key: keyOf(expr, operand), readsValue: records.has(operand) }];
    });
  });
}

/** Returns the key of `operand[key]` or of `key \in operand`. */
function keyOf(expr: Expr, operand: Expr): Expr | undefined {
  if (expr.kind === "apply" && expr.function === operand) return expr.key;
  const isMembership = expr.kind === "binary" && (expr.operator === "in" || expr.operator === "notIn");
  return isMembership && expr.right === operand && !isVariable(expr.left) ? expr.left : undefined;
}

/** True for `x` and `x'`, for which `\in` chooses each name. */
function isVariable(expr: Expr): boolean {
  return expr.kind === "unary" ? expr.operator === "prime" : expr.kind === "call" && expr.target.kind === "variable";
}

/** Returns the sources, with the expressions and names to which their values are passed on. */
function spread(all: readonly Expr[], isSource: (expr: Expr) => boolean): ReadonlySet<Expr | Name> {
  const found = new Set<Expr | Name>(all.filter(isSource));
  for (let known = 0; known < found.size;) {
    known = found.size;
    for (const expr of all) {
      if (resultsOf(expr).some((each) => found.has(each))) found.add(expr);
      for (const [name, value] of bindingsOf(expr)) if (found.has(value)) found.add(name);
    }
  }
  return found;
}

/** Returns the expressions and names whose entries an expression has, without reading them. */
function resultsOf(expr: Expr): readonly (Expr | Name)[] {
  if (expr.kind === "let" || expr.kind === "instance") return [expr.body];
  if (expr.kind === "if") return [expr.then, expr.else];
  if (expr.kind !== "call") return [];
  const body = bodyOf(expr);
  if (body?.kind === "native" && body.name === "@@") return expr.args;
  return body === undefined ? [expr.target] : [expr.target, body];
}

/** Returns the parameters or constants that a call or an instance binds, with their values. */
function bindingsOf(expr: Expr): readonly (readonly [Name, Expr])[] {
  if (expr.kind === "instance") return expr.instance.substitutions.map((each) => [each.declaration, each.expr]);
  if (expr.kind !== "call" || expr.target.kind !== "definition" || expr.target.body.kind === "native") return [];
  return expr.target.parameters.map((parameter, at) => [parameter, present(expr.args[at])]);
}

/** True if a name is in a data file, or can be joined from digits and the strings of the model and its data. */
function mayCompute(name: string, specs: readonly Spec[], { files, strings, environment = {} }: SpecData): boolean {
  if (files.some(({ text }) => text?.includes(name))) return true;
  const own = specs.flatMap(expressionsOf).flatMap(stringsOf);
  const parts = [...own, ...strings, ...Object.values(environment), ..."0123456789"];
  const ends = new Set([0]);
  for (const end of ends) for (const part of parts) if (name.startsWith(part, end)) ends.add(end + part.length);
  return ends.has(name.length);
}

function stringsOf(expr: Expr): readonly string[] {
  if (expr.kind === "string") return [expr.value];
  if (expr.kind === "modelValue") return [expr.name];
  return "fields" in expr ? expr.fields.map(({ name }) => name) : [];
}
