import type { Spec } from "../../../tla/core.js";
import { actionsOf, Solver } from "./actions.js";
import { settleLeastValues, translateAssumption } from "./assumptions.js";
import { translateCondition } from "./conditions.js";
import { Constants } from "./constants.js";
import { atomId, atomOf, representationOf } from "./declarations.js";
import { draft, withNewDraft } from "./draft.js";
import { behaviourOf, safetyOf } from "./formulas.js";
import { printHeads } from "./relations.js";
import { attempt, type Scope, type Term } from "./scope.js";
import { printBlock } from "./statements.js";
import { and, wordsOf } from "./text.js";
import { refuse, type TranslateOptions, type Translation, Untranslatable } from "./translation.js";
import { keyOf } from "./types.js";
import { Variables, variableId } from "./variables.js";

const EXACT_ROUNDS = 3;
const MAX_ROUNDS = 24;

/**
 * Writes the text again and again, until a round learns nothing new about types. Only that last text counts.
 *
 * @throws Untranslatable
 */
export function translate(spec: Spec, options: TranslateOptions = {}): Translation {
  return withNewDraft(() => {
    const constants = new Constants(spec, options);
    const { assumptions } = constants;
    settleLeastValues(constants, assumptions);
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
      const result = attempt(() => write(constants, variables, assumptions, options));
      const changed = knowledge().findIndex((each, i) => each !== before[i]);
      if (changed < 0) {
        if (result instanceof Untranslatable)
          throw Object.assign(result, { span: result.span ?? spec.variables[0]?.span });
        return result;
      }
      if (round === MAX_ROUNDS) refuse("values that nest without a bound", spec.variables[changed]?.span);
    }
  });
}

function write(
  constants: Constants,
  variables: Variables,
  assumptions: readonly Term[],
  options: TranslateOptions,
): Translation {
  const { spec, root } = constants;
  const { name: specification, initial, next, dropped = [] } = behaviourOf(root);
  const { span } = next.expr;
  const start = new Solver(variables, undefined, initial[0]?.expr.span ?? span).solve(initial);
  const actions = actionsOf(next, variables, { name: "Next", span }).map((action, i) => ({
    ...action,
    id: draft.global("A", action.name, `${i} ${action.name}`),
  }));
  const scope = { ...root, now: variables.state(), next: variables.state("'") };
  const assumed = assumptions.map((each) => translateAssumption(each, constants));
  const subsets = constants.declareSubsets();
  const lines = [
    ...subsets.lines,
    ...assumed.flatMap((text) => (text === undefined || text === "true" ? [] : [`assume ${text}`])),
    ...variables.declare(start),
    ...actions.map(
      ({ id, parameters, body }) =>
        `action ${id}${parameters.length ? `(${printHeads(parameters)})` : ""} ${printBlock(body)}`,
    ),
    "done when true",
    ...(options.isAsChecked ? spec.constraints : []).map(
      ({ name, expr }) => `constraint ${draft.global("C", name)}: ${translateCondition(expr, scope)}`,
    ),
  ];
  const { claims, refusedClaims } = writeClaims(scope, options, lines);
  const declarations = declarationsFor(lines.join("\n"));
  const main = [...declarations.map(({ text }) => text), ...lines].join("\n");
  const head = constants.declare(main);
  const types = declarations.flatMap(({ id, type }) =>
    type ? [{ id, of: representationOf(type), name: draft.setNames.get(keyOf(type)) }] : [],
  );
  return {
    ...draft.finish(["spec Translated", ...head.lines, main, ""].join("\n")),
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
    atoms: [...draft.enums.keys()].map((atom) => ({ id: atomId(atom), atom: atomOf(atom) })),
    types: [
      ...constants.sorts.map(({ id, name }) => ({ id, name, of: { kind: "element", sort: name } as const })),
      ...types,
    ],
    claims,
    refusedClaims,
    actions: actions.map(({ body: _, parameters, ...action }) => ({
      ...action,
      parameters: parameters.flatMap(({ pattern: id, binds }) =>
        binds ? [{ id, name: binds.name, of: representationOf(binds.type) }] : [],
      ),
    })),
    assumptions: constants.assumptions.map((each, i) => ({
      span: each.span,
      isUsed: assumed[i] !== undefined || constants.isInclusion(each),
    })),
    overrides: [...constants.overrides.values()],
  };
}

/** Adds a line for each claim that has a translation. */
function writeClaims(scope: Scope, options: TranslateOptions, lines: string[]) {
  const { invariants, properties } = scope.globals.spec;
  const claims: Translation["claims"][number][] = [];
  const refusedClaims: Translation["refusedClaims"][number][] = [];
  for (const claim of [...invariants, ...properties]) {
    const { name, expr, span } = claim;
    if (options.claims?.includes(name) === false || claims.some((each) => each.name === name)) continue;
    draft.resetWork();
    const refusal = attempt(() => {
      const form = invariants.includes(claim)
        ? ({ kind: "invariant", terms: [{ expr, scope }] } as const)
        : safetyOf(claim, scope);
      if (form === undefined) return refusedClaims.push({ name, span, what: "a temporal property", isTemporal: true });
      const id = draft.global("I", name);
      const text = and(form.terms.map((term) => translateCondition(term.expr, term.scope, { claimed: true })));
      lines.push(`${form.kind} ${id}: ${draft.site(text, span)}`);
      return claims.push({ name, id, span, kind: form.kind });
    });
    if (refusal instanceof Untranslatable)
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

/** Returns the declarations that a text needs. Each comes after those that it uses. */
function declarationsFor(text: string) {
  const needed = new Set(wordsOf(text));
  const isNeeded = ({ id, text: own }: { id: string; text: string }): boolean => {
    const words = wordsOf(own);
    const variants = words.filter((word) => /^[smV]_/.test(word));
    if (![id, ...variants].some((word) => needed.has(word))) return false;
    for (const word of words) needed.add(word);
    return true;
  };
  return [...draft.declarations]
    .map(([id, each]) => ({ id, ...each }))
    .reverse()
    .filter(isNeeded)
    .reverse();
}
