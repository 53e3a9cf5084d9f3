import { isInside } from "../../base/source.js";
import { memberAfterPath, procedureAsProcess, unknownMember } from "../errors/calls.js";
import { unknownLocal } from "../errors/names.js";
import type * as ast from "../syntax/ast.js";
import { localsOf } from "../syntax/visit.js";
import { callerOf, proceduresBelow } from "./label-paths.js";
import { processIn, resolveProcess } from "./processes.js";
import type { NameContext, NameResolver } from "./scope.js";
import type { ProcessSymbol, ResolvedSpec, Routine } from "./symbols.js";

/** Resolves `P(i).rpc.tries`, or `P(i).j` for the name of a loop. Returns false for any other field. */
export function resolveMember(r: NameResolver, context: NameContext, e: ast.ExprNode<"field">): boolean {
  if (reportPathOfCalls(r, context, e)) return true;
  const path: string[] = [];
  let root = e.target;
  for (; root.kind === "field"; root = root.target) path.unshift(root.name.text);
  const symbol = e.target.kind === "name" ? context.scope.find(e.target.text) : undefined;
  if (symbol?.kind === "procedure") {
    r.report(procedureAsProcess(root.span, symbol, callerOf(r, symbol), `.${symbol.name}.${e.name.text}`));
    return true;
  }
  const process = processIn(context, root);
  if (process === undefined) return false;
  const named = (names: readonly string[]) => proceduresBelow(process).find(({ name }) => name === names.join("."));
  const routine = path.length === 0 ? process : named(path);
  const members = routine === undefined ? [] : membersOf(routine, r);
  const binders = members.filter(({ name }) => name === e.name.text).map(({ node }) => node);
  if (routine !== undefined && binders.length > 0) r.members.set(e, { process: root, routine, binders });
  else {
    const procedure = named(path) ?? named([...path, e.name.text]);
    if (procedure === undefined) return path.length === 0 && reportSkippedProcedure(r, e, process);
    const names = membersOf(procedure, r).map(({ name }) => name);
    r.report(unknownMember(e, root, procedure, names));
  }
  resolveProcess(r, context, root, process);
  return true;
}

/** Returns `P(i)` and the fields of `P(i).rpc[2].tries`, from left to right. */
export function fieldPathOf(e: ast.Expr): {
  readonly root: ast.Expr;
  readonly fields: readonly ast.ExprNode<"field">[];
} {
  const fields: ast.ExprNode<"field">[] = [];
  let root = e;
  for (; root.kind === "field" || root.kind === "index"; root = root.target)
    if (root.kind === "field") fields.unshift(root);
  return { root, fields };
}

/** Reports `P.charge.rpc.tries` and `P.rpc[2].tries` for `P.rpc.tries`. Returns false for any other field. */
function reportPathOfCalls(r: NameResolver, context: NameContext, e: ast.ExprNode<"field">): boolean {
  const { root, fields } = fieldPathOf(e);
  const process = processIn(context, root);
  if (process === undefined || fields[0]?.target !== root) return false;
  const names = fields.map(({ name }) => name.text);
  if ([...process.locals, ...membersOf(process, r)].some(({ name }) => name === names[0])) return false;
  const readings = fields.slice(1).flatMap((field, at) => {
    const path = names.slice(0, at + 1).join(".");
    const hasIndex = fields.slice(0, at + 2).some(({ target }) => target.kind === "index");
    return proceduresBelow(process)
      .filter((owner) => membersOf(owner, r).some(({ name }) => name === field.name.text))
      .map((owner) => ({ field, owner, path, isRight: path === owner.name && !hasIndex }));
  });
  const meant = readings.find(({ path, owner }) => `.${path}`.endsWith(`.${owner.name}`)) ?? readings[0];
  if (meant === undefined || readings.some(({ isRight }) => isRight)) return false;
  r.report(memberAfterPath(meant.field, root, meant.owner));
  resolveProcess(r, context, root, process);
  return true;
}

/** Reports `P.tries` for `P.rpc.tries`. Returns false for any other field. */
function reportSkippedProcedure(r: NameResolver, e: ast.ExprNode<"field">, process: ProcessSymbol): boolean {
  const isMeant = ({ name }: { readonly name: string }): boolean => name === e.name.text;
  if (process.locals.some(isMeant)) return false;
  const owner = proceduresBelow(process).find((each) => membersOf(each, r).some(isMeant));
  if (owner !== undefined) r.report(unknownLocal(e.name, process, `${owner.name}.${e.name.text}`));
  return owner !== undefined;
}

/** Returns the value parameters, the locals of a procedure, and the names of loops with labels. */
export function membersOf(
  { declaration: d }: Routine,
  { loopOf }: Pick<ResolvedSpec, "loopOf">,
): readonly { readonly name: string; readonly node: ast.Node }[] {
  const ofLoops = [...loopOf.keys()].filter(({ span }) => isInside(span, d.span));
  const locals = d.kind === "procedure" ? localsOf(d).map(({ name }) => name) : [];
  const parameters = d.kind === "procedure" ? d.parameters.filter(({ isVariable }) => !isVariable) : [];
  return [
    ...parameters.map((node) => ({ name: node.name.text, node })),
    ...[...locals, ...ofLoops].map((node) => ({ name: node.text, node })),
  ];
}
