import { followWrittenPath, proceduresBelow } from "../../core/language/names/label-paths.js";
import { membersOf } from "../../core/language/names/members.js";
import {
  type AnySymbol,
  type ProcedureSymbol,
  processNamedBy,
  type ResolvedSpec,
  type Routine,
} from "../../core/language/names/symbols.js";
import type * as ast from "../../core/language/syntax/ast.js";

/** Returns what can continue a path after `at`. The path is empty, or ends with a dot. */
export function pathPartsAfter(
  path: string,
  from: Routine,
): { readonly labels: readonly string[]; readonly procedures: readonly ProcedureSymbol[] } {
  const mayFollow = (name: string): boolean => followWrittenPath(path + name, from).length > 0;
  const [end] = followWrittenPath(path.slice(0, -1), from);
  const labels = [...(end?.node.labelIndices.keys() ?? [])].filter(mayFollow);
  return {
    labels: path === "" ? [...labels, "done"] : labels,
    procedures: proceduresBelow(from)
      .map((procedure) => withoutAlias(procedure, path))
      .filter(({ name }) => mayFollow(name)),
  };
}

/** Returns what can follow the dot after `P(i)` or `P(i).rpc`. Returns undefined for a value. */
export function membersAfter(target: ast.Expr, resolved: ResolvedSpec): readonly AnySymbol[] | undefined {
  let path = "";
  let root = target;
  for (; root.kind === "field"; root = root.target) path = `${root.name.text}.${path}`;
  const process = processNamedBy(root, resolved);
  if (process === undefined) return undefined;
  const below = proceduresBelow(process).filter((procedure) => membersOf(procedure, resolved).length > 0);
  const procedures = below.filter(({ name }) => name.startsWith(path)).map((each) => withoutAlias(each, path));
  const routine = path === "" ? process : below.find(({ name }) => `${name}.` === path);
  if (routine === undefined) return procedures.length === 0 ? undefined : procedures;
  const binders = new Map(membersOf(routine, resolved).map(({ name, node }) => [name, node]));
  const members = [...binders.values()].flatMap((node) => resolved.symbolOf.get(node) ?? []);
  return [...(routine.kind === "process" ? routine.locals : []), ...members, ...procedures];
}

/** Shortens the name `Q.rpc` if the path ends with `Q.` already. */
function withoutAlias(procedure: ProcedureSymbol, path: string): ProcedureSymbol {
  const [alias, name] = procedure.name.split(".");
  return name !== undefined && `.${path}`.endsWith(`.${alias}.`) ? { ...procedure, name } : procedure;
}
