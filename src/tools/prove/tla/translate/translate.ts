import type { Spec } from "../../../../tla/core.js";
import { reachedFrom } from "../../../../tla/evaluate/index.js";
import { actionsOf, blockOfAll, Solver } from "./actions.js";
import { recordQuoted, settleLeastValues, translateAssumption } from "./assumptions.js";
import { writeBound } from "./bounds.js";
import { and, isTrue, site, TRUE } from "./code.js";
import { translateCondition } from "./conditions.js";
import { Constants } from "./constants.js";
import { atomId, atomOf, representationOf } from "./declarations.js";
import { Draft, draft, withDraft } from "./draft.js";
import { behaviourOf, safetyOf } from "./formulas.js";
import { codesInLine, type Line } from "./lines.js";
import type { Code } from "./node.js";
import { PartWriter } from "./parts/part-writer.js";
import type { Parts } from "./parts/parts.js";
import { printLines } from "./print.js";
import { attempt, ignoresOverride, type Scope } from "./scope.js";
import { counted } from "./statements.js";
import { refuse, type TranslateOptions, type Translation, Untranslatable, UsedAsNumbers } from "./translation.js";
import { keyOf } from "./types.js";
import { Variables, variableId } from "./variables.js";
import { freeNames } from "./walk.js";

const EXACT_ROUNDS = 3;
const MAX_ROUNDS = 24;

/**
 * Builds the tree again and again, until a round learns nothing new about types. Only that last tree is printed.
 *
 * @throws Untranslatable
 */
export function translate(spec: Spec, options: TranslateOptions = {}): Translation {
  const calculated = new Set<string>();
  for (;;) {
    try {
      return translateInRounds(spec, options, calculated);
    } catch (error) {
      if (!(error instanceof UsedAsNumbers)) throw error;
      calculated.add(error.sort.name);
    }
  }
}

function translateInRounds(spec: Spec, options: TranslateOptions, calculated: ReadonlySet<string>): Translation {
  return withDraft(new Draft(), () => {
    const constants = new Constants(spec, options, calculated);
    settleLeastValues(constants, constants.assumptions);
    const variables = new Variables(spec.variables);
    const knowledge = (): readonly string[] => [
      ...spec.variables.map((each) => keyOf(variables.typeOf(each))),
      JSON.stringify([...new Set(draft.enums.values())].filter((atoms) => atoms.length > 1)),
      ...[...constants.integers.values()].map(({ least }) => `${least}`),
    ];
    for (let round = 0; ; round++) {
      const before = knowledge();
      draft.restart();
      variables.isWidening = round >= EXACT_ROUNDS;
      const result = attempt(() => write(constants, variables, options));
      const changed = knowledge().findIndex((each, i) => each !== before[i]);
      if (changed < 0) {
        if (result instanceof Untranslatable)
          throw Object.assign(result, { span: result.span ?? spec.variables[0]?.span });
        return finish(result, constants, variables);
      }
      if (round === MAX_ROUNDS) refuse("values that nest without a bound", spec.variables[changed]?.span);
    }
  });
}

/** One round. */
function write(constants: Constants, variables: Variables, options: TranslateOptions) {
  const { root, assumptions } = constants;
  const { name: specification, initial, next, dropped = [] } = behaviourOf(root);
  const { span } = next.expr;
  const start = new Solver(variables, undefined, initial[0]?.expr.span ?? span).solve(initial);
  const actions = actionsOf(next, variables, { name: "Next", span }).map((action, i) => ({
    ...action,
    id: draft.global("A", action.name, `${i} ${action.name}`),
  }));
  const scope = { ...root, now: variables.state(), next: variables.state(true) };
  const states = { now: scope.now, next: new Map() };
  draft.recording.entries.push({ kind: "step", conjuncts: [next], states, block: blockOfAll(actions, span), span });
  const assumed = assumptions.map((each) => translateAssumption(each, constants));
  const subsets = constants.declareSubsets();
  const lines: Line[] = [
    ...subsets.lines,
    ...assumed.flatMap((value): Line[] => (value === undefined || isTrue(value) ? [] : [{ kind: "assume", value }])),
    ...variables.declare(start),
    ...actions.map(({ id, parameters, body }): Line => ({ kind: "action", id, parameters, body: counted(body) })),
    { kind: "done when", value: TRUE },
  ];
  return { lines, specification, dropped, actions, assumed, subsets, ...writeClaims(scope, options, lines) };
}

/** Adds the declarations to the last round, and prints it. */
function finish(round: ReturnType<typeof write>, constants: Constants, variables: Variables): Translation {
  const { lines, specification, dropped, actions, assumed, subsets, claims, refusedClaims } = round;
  const { spec } = constants;
  const { declarations, needed } = declarationsFor(lines);
  const head = constants.declare(needed);
  const types = declarations.flatMap(({ id, type }) =>
    type ? [{ id, of: representationOf(type), name: draft.setNames.get(keyOf(type)) }] : [],
  );
  const own = draft;
  let parts: Parts | undefined;
  return {
    parts: () => (parts ??= withDraft(own, () => writeParts(constants, variables))),
    ...printLines([...head.lines, ...declarations.map(({ line }) => line), ...lines]),
    every: [...head.constants, ...subsets.constants].map(({ id }) => id),
    specification,
    dropped: dropped.map(({ expr }) => expr.span),
    variables: spec.variables.map((each) => ({
      name: each.name,
      id: variableId(each),
      span: each.span,
      of: representationOf(variables.typeOf(each)),
    })),
    constants: [...head.constants, ...subsets.constants],
    sorts: constants.sorts,
    numberSets: [...constants.numberSets].map(([{ name }, { least }]) => ({ name, least })),
    atoms: listAtoms(),
    types: [
      ...constants.sorts.map(({ id, name }) => ({ id, name, of: { kind: "element", sort: name } as const })),
      ...types,
    ],
    claims,
    refusedClaims,
    actions: actions.map(({ name, id, span }) => ({ name, id, span })),
    assumptions: constants.assumptions.map((each, i) => ({
      span: each.span,
      isUsed: assumed[i] !== undefined || constants.isInclusion(each),
    })),
    overrides: [...constants.overrides.values()],
  };
}

const listAtoms = () => [...draft.enums.keys()].map((atom) => ({ id: atomId(atom), atom: atomOf(atom) }));

function writeParts(constants: Constants, variables: Variables): Parts {
  draft.isFinished = true;
  recordQuoted(constants);
  const subsets = constants.declareSubsets();
  const writer = new PartWriter(constants, variables);
  const parts = writer.write();
  const { lines } = writer.probes;
  const head = constants.declare(freeNames(writeBound(constants.cut)));
  const { text } = printLines([
    ...head.lines.filter(({ kind }) => kind !== "assume"),
    ...declarationsFor(lines).declarations.map(({ line }) => line),
    ...lines.filter(({ kind }) => kind === "var"),
  ]);
  return { ...parts, declarations: text, constants: [...head.constants, ...subsets.constants], atoms: listAtoms() };
}

/** Adds a line for each claim that has a translation. */
function writeClaims(scope: Scope, options: TranslateOptions, lines: Line[]) {
  const { invariants, properties } = scope.globals.spec;
  const claims: Translation["claims"][number][] = [];
  const refusedClaims: Translation["refusedClaims"][number][] = [];
  for (const claim of [...invariants, ...properties]) {
    const { name, expr, span } = claim;
    if (options.claims?.includes(name) === false || claims.some((each) => each.name === name)) continue;
    draft.resetWork();
    const recorded = draft.recording.entries.length;
    const refusal = attempt(() => {
      const form = invariants.includes(claim)
        ? ({ kind: "invariant", terms: [{ expr, scope }] } as const)
        : safetyOf(claim, scope);
      if (form === undefined) return refusedClaims.push({ name, span, what: "a temporal property", isTemporal: true });
      const id = draft.global("I", name);
      const code = and(form.terms.map((term) => translateCondition(term.expr, term.scope, { claimed: true })));
      lines.push({ kind: form.kind, id, value: site(code, span) });
      return claims.push({ name, id, span, kind: form.kind });
    });
    if (!(refusal instanceof Untranslatable)) continue;
    draft.recording.entries.length = recorded;
    // A search may settle the claim, so the verdict has to list the replacements in the rest of it too.
    for (const part of reachedFrom([expr]))
      if (part.kind === "call" && part.target.kind === "definition") ignoresOverride(part.target, scope.globals);
    refusedClaims.push({
      name,
      span: refusal.span ?? span,
      what: refusal.what,
      help: refusal.help,
      isTemporal: false,
    });
  }
  draft.resetWork();
  return { claims, refusedClaims };
}

/** Returns the names and the declarations that the lines need. Each declaration comes after those that it uses. */
function declarationsFor(lines: readonly Line[]) {
  const needed = new Set<string>();
  const add = (line: Line): void => {
    for (const code of codesInLine(line)) for (const id of freeNames(code)) needed.add(id);
  };
  lines.forEach(add);
  const declarations = [];
  for (const [id, { line, type }] of [...draft.declarations].reverse()) {
    const parts: readonly Code[] = line.kind === "type" ? line.type.parts : [];
    if (!needed.has(id) && !parts.some((part) => part.kind === "variant" && needed.has(part.id))) continue;
    add(line);
    declarations.push({ id, line, type });
  }
  return { declarations: declarations.reverse(), needed };
}
