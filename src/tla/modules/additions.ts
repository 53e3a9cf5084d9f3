import type { Additions, Named, Spec } from "../core.js";
import { parseExpression } from "../syntax/parse.js";
import { type Context, contextOf, definitionOf, invalid } from "./context.js";
import { resolve } from "./expressions.js";
import { Module } from "./scope.js";

/*
 * What the flags of TLC add to a configuration. For example, `-inv 'x < 3'` adds an invariant that no module defines.
 * Each formula is a file of its own in the file table, so that a message can quote it.
 */

type Sections = Pick<Spec, "invariants" | "postconditions" | "constraints" | "view">;

/** Resolves the formulas in the root module. Returns a function that joins them to those of the configuration. */
export function resolveAdditions(context: Context, additions: Additions): <S extends Sections>(sections: S) => S {
  const { invariants = [], postconditions = [], trace } = additions;
  const addedInvariants = invariants.map((text, at) => {
    const name = context.module.names.has(text) ? text : `__DebuggerExpr__${at + 1}`;
    return resolveFormula(context, "-inv", name, text);
  });
  const addedPostconditions = postconditions.map(({ module, name }) =>
    resolveFormula(context, "-postCondition", name, `LET __M == INSTANCE ${module} IN __M!${name}`),
  );
  const replay = trace && resolveReplay(context, trace);
  return (sections) => ({
    ...sections,
    invariants: [
      ...sections.invariants,
      ...addedInvariants.filter(({ name }) => !sections.invariants.some((listed) => listed.name === name)),
    ],
    postconditions: [...addedPostconditions, ...sections.postconditions],
    constraints: replay === undefined ? sections.constraints : [...sections.constraints, replay.constraint],
    view: sections.view ?? replay?.view,
  });
}

/** The view tells two visits of a state apart, except for the one that closes a loop. */
function resolveReplay(context: Context, { file, length, loop }: NonNullable<Additions["trace"]>) {
  const variables = context.module.declarations.filter(({ kind }) => kind === "variable");
  const state = `[${variables.map(({ name }) => `${name} |-> ${name}`).join(", ")}]`;
  const resolveCall = (name: string, call: string): Named =>
    resolveFormula(context, "-loadTrace", name, `LET __R == INSTANCE _Replay IN __R!${call}`);
  return {
    constraint: resolveCall("_JsonTraceConstraint", `Follows(${JSON.stringify(file)}, ${state})`),
    view: resolveCall("_JsonTraceView", `View(${length}, ${loop}, ${state})`),
  };
}

function resolveFormula({ loader, module: root, problems }: Context, flag: string, name: string, text: string): Named {
  const start = loader.files.add({ name: flag, text }, false);
  const span = { start, end: start + text.length };
  const { expression, diagnostics } = parseExpression(text, start);
  problems.addAll(diagnostics);
  // An `INSTANCE` in the formula is none of the root module.
  const scope = new Module(root.syntax, false, root);
  const body = expression === undefined ? invalid(span) : resolve(contextOf(loader, scope, problems), expression);
  const target = definitionOf({ text: name, span }, root.name, body);
  return { name, expr: { kind: "call", span, target, args: [] }, doc: undefined, span };
}
