import type { Node } from "ohm-js";
import type { Axis, EventBound } from "../../../base/bounds.js";
import { DEFAULT_ORDER, isChannelOrder } from "../../../base/channel-order.js";
import { cover } from "../../../base/source.js";
import { patternText } from "../../print/expressions.js";
import type {
  ClaimKind,
  Declaration,
  Expectation,
  Fairness,
  Initial,
  Mapping,
  ModelDeclaration,
  Name,
  OperationArm,
  Parameter,
  VarDeclaration,
} from "../ast.js";
import type { EverystepActionDict } from "../generated/everystep.ohm-bundle.js";
import { NO_DEADLOCK } from "../progress.js";
import { templateOf } from "./expressions.js";
import { memoryLineOf } from "./memory.js";
import { comparisonOf, narratedStepOf } from "./narration.js";
import {
  bindersOf,
  blockOf,
  exprOf,
  fileOf,
  listOf,
  nameOf,
  optional,
  patternOf,
  spanOf,
  statementOf,
  typeOf,
  withinOf,
} from "./ohm-nodes.js";
import { progressLineOf, stepGroupOf } from "./progress.js";

/** `attachComments` adds the documentation later. */
function baseOf(source: Node) {
  return { span: spanOf(source), doc: undefined };
}

function fairnessOf(phrase: Node): Fairness {
  const strengthOf = (form: Node): Fairness => (form.child(0).ctorName === "Fairness_weak" ? "weak" : "strong");
  return optional(phrase, strengthOf) ?? "none";
}

function initialOf(phrase: Node): Initial {
  const form = phrase.child(0);
  switch (form.ctorName) {
    case "Initial_any":
      return { kind: "any", span: spanOf(form.child(1)) };
    case "Initial_in":
      return { kind: "in", set: exprOf(form.child(1)) };
    default:
      return { kind: "value", value: exprOf(form.child(1)) };
  }
}

function varOf(phrase: Node): VarDeclaration {
  const [name, type, initial] = [phrase.child(1), phrase.child(2), phrase.child(3)];
  return { kind: "var", name: nameOf(name), type: typeOf(type), initial: initialOf(initial), ...baseOf(phrase) };
}

function parameterOf(phrase: Node): Parameter {
  const rest = { type: optional(phrase.child(2), typeOf), span: spanOf(phrase) };
  if (phrase.ctorName === "Parameter")
    return { ...(phrase.child(0).numChildren > 0 && { isVariable: true }), name: nameOf(phrase.child(1)), ...rest };
  const pattern = patternOf(phrase.child(1));
  return { pattern, name: { text: patternText(pattern), span: pattern.span }, ...rest };
}

function parametersOf(phrase: Node): readonly Parameter[] {
  return optional(phrase, (list) => listOf(list.child(1)).map(parameterOf)) ?? [];
}

/** A kind of claim is named by its keywords. */
function claimKindOf(phrase: Node): ClaimKind {
  const words = phrase.child(0).children.map((word) => word.sourceString);
  return words.join(" ") as ClaimKind;
}

function mappedProcess(phrase: Node): { readonly process: Name; readonly parameter: Name | undefined } {
  return {
    process: nameOf(phrase.child(0)),
    parameter: optional(phrase.child(1), (parameter) => nameOf(parameter.child(1))),
  };
}

function mappingOf(mapping: Node): Mapping {
  const form = mapping.child(0);
  const span = spanOf(form);
  switch (form.ctorName) {
    case "Mapping_at":
      return { kind: "at", ...mappedProcess(form.child(0)), value: exprOf(form.child(3)), span };
    case "Mapping_local": {
      const name = nameOf(form.child(2));
      return { kind: "local", ...mappedProcess(form.child(0)), name, value: exprOf(form.child(4)), span };
    }
    default:
      return { kind: "variable", name: nameOf(form.child(0)), value: exprOf(form.child(2)), span };
  }
}

function operationArmOf(arm: Node): OperationArm {
  const [when, becomes, returns, pending] = [4, 6, 7, 8].map((at) =>
    optional(arm.child(at), (clause) => exprOf(clause.child(1))),
  );
  const pick = optional(arm.child(5), (clause) => bindersOf(clause.child(1)));
  const patterns = listOf(arm.child(2)).map(patternOf);
  return { procedure: nameOf(arm.child(0)), patterns, when, pick, becomes, returns, pending, span: spanOf(arm) };
}

type Holds = Extract<Expectation, { kind: "holds" }>;

/** Splits `holds A, B within C, D` into two: `within` applies to the claims before it, up to another `within`. */
function holdsOf(form: Node): readonly Holds[] {
  const found: Holds[] = [];
  let claims: Name[] = [];
  let { start } = spanOf(form);
  const close = (within: readonly Name[], end: number): void => {
    const before = found.at(-1);
    const isContinued = before !== undefined && textOf(before.within) === textOf(within);
    if (isContinued) found.pop();
    const all = isContinued ? [...before.claims, ...claims] : claims;
    found.push({ kind: "holds", claims: all, within, span: { start: isContinued ? before.span.start : start, end } });
    claims = [];
  };
  for (const claim of listOf(form.child(1))) {
    if (claims.length === 0 && found.length > 0) start = spanOf(claim).start;
    claims.push(nameOf(claim.child(0)));
    const within = optional(claim.child(1), (phrase) => listOf(phrase.child(1)).map(nameOf));
    if (within !== undefined) close(within, spanOf(claim).end);
  }
  if (claims.length > 0) close([], spanOf(form).end);
  return found;
}

function textOf(names: readonly Name[]): string {
  return names.map(({ text }) => text).join(" and ");
}

function expectationsOf(expectation: Node): readonly Expectation[] {
  const form = expectation.child(0);
  return form.ctorName === "Expectation_holds" ? holdsOf(form) : [expectationOf(form)];
}

function expectationOf(form: Node): Expectation {
  const span = spanOf(form);
  switch (form.ctorName) {
    case "Expectation_failsIn":
      return { kind: "fails", claims: [nameOf(form.child(1))], steps: Number(form.child(3).sourceString), span };
    case "Expectation_fails":
      return { kind: "fails", claims: listOf(form.child(1)).map(nameOf), steps: undefined, span };
    case "Expectation_proved": {
      const every = form.child(2).children.flatMap((each) => listOf(each.child(2)).map(nameOf));
      return { kind: "proved", claims: listOf(form.child(1)).map(provedNameOf), every, span };
    }
    case "Expectation_reduced":
      return { kind: "reduced", span };
    case "Expectation_bounded": {
      const boundOf = (bound: Node) =>
        [bound.child(0).sourceString as Axis | EventBound, Number(bound.child(1).sourceString)] as const;
      return { kind: "bounded", bounds: listOf(form.child(1)).map(boundOf), span };
    }
    case "Expectation_deadlock":
      return { kind: "deadlock", span };
    default: {
      const word = form.child(0).sourceString;
      const kind = word === "states" || word === "steps" ? word : "depth";
      return { kind, count: Number(form.child(1).sourceString), span };
    }
  }
}

function provedNameOf(claim: Node): Name {
  return claim.child(0).ctorName === "NoDeadlock" ? { text: NO_DEADLOCK, span: spanOf(claim) } : nameOf(claim);
}

function modelConstantOf(values: Node): ModelDeclaration["constants"][number] {
  const form = values.child(0);
  const constant = { name: nameOf(form.child(0)), value: exprOf(form.child(2)) };
  return form.ctorName === "ModelSet" ? { ...constant, isEach: true } : constant;
}

export const declarations: EverystepActionDict<Declaration> = {
  Include(_include, file) {
    return { kind: "include", file: fileOf(file), ...baseOf(this) };
  },
  Import(_import, file, alias) {
    return {
      kind: "import",
      file: fileOf(file),
      alias: optional(alias, (phrase) => nameOf(phrase.child(1))),
      ...baseOf(this),
    };
  },
  Const(_const, name, type, _equals, value) {
    return { kind: "const", name: nameOf(name), type: optional(type, typeOf), value: exprOf(value), ...baseOf(this) };
  },
  Assume(_assume, condition) {
    return { kind: "assume", condition: exprOf(condition), ...baseOf(this) };
  },
  TypeDefinition(_type, name, _equals, definition) {
    return { kind: "type", name: nameOf(name), definition: typeOf(definition), ...baseOf(this) };
  },
  Var(_var, _name, _type, _initial) {
    return varOf(this);
  },
  Init(_init, body) {
    return { kind: "init", body: blockOf(body), ...baseOf(this) };
  },
  Def(_def, name, parameters, result, _equals, body) {
    return {
      kind: "def",
      name: nameOf(name),
      parameters: parametersOf(parameters),
      result: optional(result, typeOf),
      body: exprOf(body),
      ...baseOf(this),
    };
  },
  Macro(mark, _def, name, parameters, result, body) {
    return {
      kind: "macro",
      ...(mark.numChildren > 0 && { isAtomic: true }),
      name: nameOf(name),
      parameters: parametersOf(parameters),
      ...(result.numChildren > 0 && { result: typeOf(result.child(0)) }),
      body: blockOf(body.child(1)),
      ...baseOf(this),
    };
  },
  Action(fairness, _action, name, parameters, deadline, says, body) {
    return {
      kind: "action",
      fairness: fairnessOf(fairness),
      name: nameOf(name),
      parameters: optional(parameters, bindersOf) ?? [],
      ...optional(deadline, withinOf),
      says: optional(says, templateOf),
      body: blockOf(body),
      ...baseOf(this),
    };
  },
  Process(fairness, _process, name, parameter, deadline, open, locals, _semicolons, statements, _separators, close) {
    return {
      kind: "process",
      fairness: fairnessOf(fairness),
      name: nameOf(name),
      parameter: optional(parameter, (phrase) => ({ name: nameOf(phrase.child(1)), set: exprOf(phrase.child(3)) })),
      ...optional(deadline, withinOf),
      locals: locals.children.map(varOf),
      body: { statements: statements.children.map(statementOf), span: cover(spanOf(open), spanOf(close)) },
      ...baseOf(this),
    };
  },
  Procedure(mark, head, rest) {
    const form = rest.child(0);
    return {
      kind: "procedure",
      ...(mark.numChildren > 0 && { isAtomic: true }),
      name: nameOf(head.child(1)),
      parameters: listOf(head.child(3)).map(parameterOf),
      result: form.ctorName === "ProcedureBody_result" ? typeOf(form.child(0)) : undefined,
      body: blockOf(form.child(1)),
      ...baseOf(this),
    };
  },
  FairnessGroup(_fairness, strength, binders, _colon, group) {
    return {
      kind: "fairness",
      strength: strength.sourceString === "weak" ? "weak" : "strong",
      binders: optional(binders, bindersOf) ?? [],
      ...stepGroupOf(group),
      ...baseOf(this),
    };
  },
  Channel(_channel, name, key, _of, message, options) {
    const forms = options.children.map((option) => option.child(0));
    const words = forms.map((form) => form.child(1).sourceString);
    const bound = forms.find((form) => form.ctorName === "ChannelOption_max");
    const delay = forms.find((form) => form.ctorName === "ChannelOption_delay");
    const hasFairLoss = forms.some((form) => form.ctorName === "ChannelOption_fair");
    return {
      kind: "channel",
      name: nameOf(name),
      key: optional(key, typeOf),
      message: typeOf(message),
      max: bound === undefined ? undefined : exprOf(bound.child(2)),
      // A further order needs an error for a channel that names two.
      order: (words.find(isChannelOrder) ?? DEFAULT_ORDER) satisfies "unordered" | "fifo",
      lossy: hasFairLoss || words.includes("lossy"),
      ...(hasFairLoss && { hasFairLoss }),
      duplicating: words.includes("duplicating"),
      ...(delay && { delay: exprOf(delay.child(2)) }),
      ...baseOf(this),
    };
  },
  Claim(claim, name, _colon, predicate) {
    return {
      kind: "claim",
      claim: claimKindOf(claim),
      name: nameOf(name),
      predicate: exprOf(predicate),
      ...baseOf(this),
    };
  },
  Linearizable(head, type, _equals, initial, bound, _open, arms, _close) {
    return {
      kind: "linearizable",
      name: nameOf(head.child(1)),
      object: nameOf(head.child(3)),
      type: typeOf(type),
      initial: exprOf(initial),
      maxPending: optional(bound, (phrase) => exprOf(phrase.child(2))),
      arms: listOf(arms).map(operationArmOf),
      ...baseOf(this),
    };
  },
  Progress(_progress, claim, _open, lines, _semicolons, _close) {
    return { kind: "progress", claim: nameOf(claim), lines: lines.children.map(progressLineOf), ...baseOf(this) };
  },
  DoneWhen(_done, _when, condition) {
    return { kind: "done", condition: exprOf(condition), ...baseOf(this) };
  },
  Constraint(_constraint, name, _colon, predicate) {
    return { kind: "constraint", name: nameOf(name), predicate: exprOf(predicate), ...baseOf(this) };
  },
  Show_value(_show, name, parameters, _equals, value) {
    const head = { name: nameOf(name), parameters: optional(parameters, bindersOf) ?? [] };
    return { kind: "show", ...head, value: exprOf(value), says: undefined, ...baseOf(this) };
  },
  Show_sentence(_show, name, parameters, says) {
    const head = { name: nameOf(name), parameters: optional(parameters, bindersOf) ?? [] };
    return { kind: "show", ...head, value: undefined, says: templateOf(says), ...baseOf(this) };
  },
  Narration(_narration, _open, steps, _close) {
    return { kind: "narration", steps: steps.children.map(narratedStepOf), ...baseOf(this) };
  },
  Refines(step, _refines, name, _from, file, mappings) {
    return {
      kind: "refines",
      isOfSteps: step.children.length > 0,
      name: nameOf(name),
      file: { text: file.sourceString.slice(1, -1), span: spanOf(file) },
      mappings: optional(mappings, (phrase) => listOf(phrase.child(2)).map(mappingOf)) ?? [],
      ...baseOf(this),
    };
  },
  Model(_model, name, base, constants, _open, earlier, _semicolons, comparison, later, _separators, _close) {
    const lines = [...earlier.children, ...later.children].map((line) => line.child(0));
    const memory = lines.filter(({ ctorName }) => ctorName === "MemoryLine").map(memoryLineOf);
    return {
      kind: "model",
      name: nameOf(name),
      ...optional(base, (phrase) => ({ base: nameOf(phrase.child(1)) })),
      constants: optional(constants, (phrase) => listOf(phrase.child(1)).map(modelConstantOf)) ?? [],
      expectations: lines.filter(({ ctorName }) => ctorName === "Expectation").flatMap(expectationsOf),
      ...(memory.length > 0 && { memory }),
      ...optional(comparison, (phrase) => ({ comparison: comparisonOf(phrase) })),
      ...baseOf(this),
    };
  },
};
