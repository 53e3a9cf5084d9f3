import { isError } from "../../base/diagnostic.js";
import { differentCounterpart, invalidAbstractSpec, noCounterpart } from "../errors/claims.js";
import type { AnySymbol, ProcessSymbol, ResolvedSpec } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import type { Inference } from "./context.js";
import { check, checkDeclared, infer } from "./expressions.js";
import { inferTypes as inferSpec } from "./infer-types.js";
import { inferArms } from "./patterns.js";
import { recordOf } from "./records.js";
import type { Type, TypedSpec } from "./typed-spec.js";
import { BOOL, ERROR_TYPE, isNumeric, mapParts, partsOf, stateTypeOf } from "./unify.js";

/** Checks the types of the mappings of a `refines`, and of variables that map to the one of the same name. */
export function inferRefines(t: Inference, d: ast.RefinesDeclaration): void {
  const abstract = t.resolved.abstracts.get(d);
  if (abstract === undefined) return;
  const { typed, diagnostics } = inferSpec(abstract);
  const errors = diagnostics.filter(isError);
  if (errors.length > 0) {
    t.report(invalidAbstractSpec(d.file.span, d.file.text, errors.length));
    return;
  }
  const abstractSpec = new AbstractSpec(t, d, abstract, typed);
  abstractSpec.checkConstants();
  for (const mapping of d.mappings) inferMapping(t, mapping, abstractSpec);
  abstractSpec.checkNamesakes(new Set(d.mappings.flatMap((m) => (m.kind === "variable" ? [m.name.text] : []))));
  for (const process of abstract.processes.values()) abstractSpec.checkLocals(process);
}

function inferMapping(t: Inference, mapping: ast.Mapping, abstractSpec: AbstractSpec): void {
  if (mapping.kind === "variable") {
    const type = abstractSpec.typeOf(t.symbol(mapping.name));
    checkMapped(t, mapping.value, mapping.name.text, type);
    return;
  }
  const process = t.symbol(mapping.process);
  const binding = mapping.parameter === undefined ? undefined : t.symbol(mapping.parameter);
  if (binding?.kind === "binding") t.bindingType.set(binding, abstractSpec.parameterType(process) ?? t.fresh());
  if (mapping.kind === "at") {
    inferLabels(t, mapping.value);
  } else {
    const local = process?.kind === "process" ? process.locals.find((l) => l.name === mapping.name.text) : undefined;
    checkMapped(t, mapping.value, mapping.name.text, abstractSpec.typeOf(local));
  }
}

function checkMapped(t: Inference, value: ast.Expr, name: string, type: Type | undefined): void {
  checkDeclared(t, value, type, (is) => `\`${name}\` is ${is} in the abstract spec`);
}

/** Infers an `if` or `match` whose branches are labels. */
function inferLabels(t: Inference, e: ast.Expr): void {
  switch (e.kind) {
    case "paren":
      inferLabels(t, e.inner);
      return;
    case "if":
      check(t, e.condition, BOOL, "the condition of an `if` must be a bool");
      inferLabels(t, e.then);
      inferLabels(t, e.else);
      return;
    case "match":
      inferArms(t, e, infer(t, e.subject));
      for (const arm of e.arms) inferLabels(t, arm.body);
      return;
    default:
  }
}

/** True if two declared types differ at most in bounds, in `?`, in the order of fields and in their variants. */
function hasSameShape(left: Type, right: Type): boolean {
  if (left.kind === "option") return hasSameShape(left.of, right);
  if (right.kind === "option") return hasSameShape(left, right.of);
  if (left.kind !== right.kind) return right === ERROR_TYPE || (isNumeric(left) && isNumeric(right));
  if (left.kind === "symmetric" && right.kind === "symmetric")
    return left.declaration.name.text === right.declaration.name.text;
  if (left.kind === "record" && right.kind === "record" && left.fields.length === right.fields.length)
    return left.fields.every(({ name, type }) =>
      right.fields.some((f) => f.name === name && hasSameShape(type, f.type)),
    );
  const [these, those] = [partsOf(left), partsOf(right)];
  return these.length === those.length && these.every((part, at) => hasSameShape(part, those[at] ?? part));
}

/** The abstract spec, with its types translated to those of this one. */
class AbstractSpec {
  readonly #missing = new Set<string>();

  constructor(
    readonly t: Inference,
    readonly d: ast.RefinesDeclaration,
    readonly resolved: ResolvedSpec,
    readonly typed: TypedSpec,
  ) {}

  typeOf(symbol: AnySymbol | undefined): Type | undefined {
    const type = stateTypeOf(symbol, this.typed);
    return type && this.#translate(type);
  }

  parameterType(process: AnySymbol | undefined): Type | undefined {
    const parameter = process?.kind === "process" ? process.parameter : undefined;
    const type = parameter === undefined ? undefined : this.typed.bindingType.get(parameter);
    return type === undefined ? undefined : this.#translate(type);
  }

  /** Translates a type to this spec: variants and symmetric types map to the type of the same name. */
  #translate(type: Type): Type {
    if (type.kind !== "variants" && type.kind !== "symmetric") {
      const translated = mapParts(type, (part) => this.#translate(part));
      return translated.kind === "record" ? recordOf(this.t, translated.fields) : translated;
    }
    const { text } = type.declaration.name;
    const symbol = this.t.resolved.globals.get(text);
    const own = symbol?.kind === "type" ? this.t.namedType.get(symbol.declaration) : undefined;
    if (own === undefined) this.#reportMissing("type", text);
    return own ?? this.t.fresh();
  }

  #reportMissing(what: "type" | "constant", name: string): void {
    if (this.#missing.has(name)) return;
    this.#missing.add(name);
    const { spec, parts } = this.resolved;
    const file = parts.find(({ names }) => [...names.values()].includes(name))?.module.path ?? this.d.file.text;
    this.t.report(noCounterpart(this.d.file.span, what, name, spec.name.text, file));
  }

  checkConstants(): void {
    for (const symbol of this.resolved.globals.values()) {
      if (symbol.kind === "const" && this.t.resolved.globals.get(symbol.name)?.kind !== "const") {
        this.#reportMissing("constant", symbol.name);
      }
    }
  }

  /** Checks abstract variables without a mapping against those of the same name here. */
  checkNamesakes(mapped: ReadonlySet<string>): void {
    for (const symbol of this.resolved.globals.values()) {
      if ((symbol.kind !== "variable" && symbol.kind !== "channel") || mapped.has(symbol.name)) continue;
      const there = this.typeOf(symbol);
      const here = stateTypeOf(this.t.resolved.globals.get(symbol.name), this.t);
      if (there === undefined || here === undefined || this.t.types.unify(there, here)) continue;
      const { describe } = this.t;
      this.t.report(differentCounterpart(this.d.name.span, symbol.name, describe.value(there), describe.value(here)));
    }
  }

  /** Checks abstract locals without a mapping against those of the same name in the process of the same name here. */
  checkLocals({ name, locals }: ProcessSymbol): void {
    const { t, d } = this;
    const process = t.resolved.globals.get(name);
    const mapped = d.mappings.flatMap((m) => (m.kind === "local" && m.process.text === name ? [m.name.text] : []));
    for (const local of process?.kind === "process" ? process.locals : []) {
      const namesake = locals.find((each) => each.name === local.name && !mapped.includes(each.name));
      const [there, here] = [stateTypeOf(namesake, this.typed), stateTypeOf(local, t)];
      if (there === undefined || here === undefined || hasSameShape(there, here)) continue;
      const part = `${name}.${local.name}`;
      t.report(differentCounterpart(d.name.span, part, t.describe.value(there), t.describe.value(here)));
    }
  }
}
