import { closureOf } from "../../base/closure.js";
import { ambiguousPart, fairCrash, unknownPart } from "../errors/step-parts.js";
import { crashOf } from "../processes/labels.js";
import { macroOf } from "../processes/late-waits.js";
import type * as ast from "../syntax/ast.js";
import { branchNamesOf } from "../syntax/narration.js";
import { stepGroupsIn } from "../syntax/progress.js";
import { statementsIn } from "../syntax/visit.js";
import { type CallGraph, followPath, followWrittenPath, proceduresBelow, ROUTINES } from "./label-paths.js";
import type { NameResolver } from "./scope.js";
import type { ActionSymbol, ProcessSymbol, Routine } from "./symbols.js";

/* What follows the dot in `fairness weak: P(i).rpc.reply`: a path as after `at`, or one that ends in a named branch. */

/** Requires that all declarations are resolved. */
export function resolveStepParts(r: NameResolver): void {
  for (const { name, part } of r.spec.declarations.flatMap(stepGroupsIn).flatMap(({ group }) => group)) {
    if (part === undefined) continue;
    const owner = r.symbolOf.get(name);
    if (owner?.kind === "process") resolvePartOfProcess(r, part, owner);
    if (owner?.kind !== "action") continue;
    const branches = branchesOf(r, owner);
    if (!branches.includes(part.text)) r.report(unknownPart(part, owner, branches));
  }
}

function resolvePartOfProcess(r: NameResolver, part: ast.Name, process: ProcessSymbol): void {
  const { nodes, name } = followBranchPath<Routine>(part.text, [process], ROUTINES);
  const isBranch = nodes.some((routine) => branchesOf(r, routine).includes(name));
  const isPlace = followWrittenPath(part.text, process).length > 0;
  if (isBranch && isPlace) r.report(ambiguousPart(part));
  if (isBranch || isPlace) return;
  const partsOf = (routine: Routine) => [...branchesOf(r, routine), ...routine.labels.map(({ text }) => text)];
  const inCalls = proceduresBelow(process).flatMap((each) => partsOf(each).map((text) => `${each.name}.${text}`));
  const isCrash = part.text === "crash" && crashOf(process.declaration) !== undefined;
  r.report(isCrash ? fairCrash(part) : unknownPart(part, process, [...partsOf(process), ...inCalls]));
}

/** Returns the last name of a path, and the bodies that the rest leads to. */
export function followBranchPath<Node>(
  path: string,
  from: readonly Node[],
  graph: CallGraph<Node>,
): { readonly nodes: readonly Node[]; readonly name: string } {
  const parts = path.split(".");
  const name = parts.pop() ?? "";
  const ends = followPath(parts.join("."), from, graph);
  return { nodes: ends.filter(({ label }) => label === undefined).map(({ node }) => node), name };
}

/** Returns the names of the branches in a body, and in the macros that it uses. */
function branchesOf(r: NameResolver, { declaration }: ActionSymbol | Routine): readonly string[] {
  const bodyOf = (use: ast.Statement) => (use.kind === "macro" && macroOf(use, r)?.body) || [];
  const bodies = closureOf([declaration.body], (body) => statementsIn(body).flatMap(bodyOf));
  const choices = [...bodies].flatMap(statementsIn).filter(({ kind }) => kind === "either");
  return choices.flatMap(branchNamesOf).map(({ text }) => text);
}
