import { closureOf } from "../../base/closure.js";
import type { Diagnostic } from "../../base/diagnostic.js";
import { labelBeforeCall, unknownPath } from "../errors/calls.js";
import type * as ast from "../syntax/ast.js";
import { expressionsIn } from "../syntax/visit.js";
import { checkLabel } from "./processes.js";
import type { NameResolver } from "./scope.js";
import { type Call, type ProcedureSymbol, type ProcessSymbol, processNamedBy, type Routine } from "./symbols.js";

/*
 * The paths after `at`. Each part leads from a body to some of the calls below it, and a last part may be a label:
 *
 *   `rpc`         every call of `rpc`, at any depth
 *   `charge.rpc`  the call directly after the label `charge`
 *   `rpc[2]`      the second call of `rpc` in the text of the body, or, if that has none, in those below it
 */

/** A graph of calls. Names are checked on routines, and labels are found on their copies. */
export interface CallGraph<Node> {
  routineOf(node: Node): Routine;
  calleeOf(node: Node, call: Call): Node;
}

export const ROUTINES: CallGraph<Routine> = { routineOf: (routine) => routine, calleeOf: (_, call) => call.procedure };

/** Without a label, the path means all labels of the node and of those below it. */
export interface PathEnd<Node> {
  readonly node: Node;
  readonly label: string | undefined;
}

/** Returns the nodes with all that they call, directly or not. */
export function withCallees<Node>(nodes: Iterable<Node>, graph: CallGraph<Node>): readonly Node[] {
  return [...closureOf(nodes, (node) => graph.routineOf(node).calls.map((call) => graph.calleeOf(node, call)))];
}

export function proceduresBelow(routine: Routine): readonly ProcedureSymbol[] {
  return withCallees([routine], ROUTINES)
    .filter((each) => each.kind === "procedure")
    .filter((each) => each !== routine);
}

export function callerOf(r: NameResolver, procedure: ProcedureSymbol): ProcessSymbol | undefined {
  return [...r.processes.values()].find((process) => proceduresBelow(process).includes(procedure));
}

/** Returns `rpc[2]`. */
export function numberedName(call: Call, caller: Routine): string {
  const namesakes = caller.calls.filter(({ procedure }) => procedure === call.procedure);
  return `${call.procedure.name}[${namesakes.indexOf(call) + 1}]`;
}

/** Returns `charge.rpc`, if a label stands directly before the call. */
export function labelledName({ label, procedure }: Call): string | undefined {
  return label && `${label.text}.${procedure.name}`;
}

/** Returns all that a path means, from any of the nodes. They have one routine. */
export function followPath<Node>(
  path: string,
  from: readonly Node[],
  graph: CallGraph<Node>,
): readonly PathEnd<Node>[] {
  const [routine] = from.map((node) => graph.routineOf(node));
  if (routine === undefined) return [];
  if (path === "" || routine.labelIndices.has(path)) return from.map((node) => ({ node, label: path || undefined }));
  const callees = new Set<Node>();
  let rest = "";
  for (const node of withCallees(from, graph)) {
    const caller = graph.routineOf(node);
    for (const call of caller.calls.filter(({ procedure }) => path.includes(procedure.name))) {
      const isNearest = caller === routine || routine.calls.every(({ procedure }) => procedure !== call.procedure);
      const names = [
        call.procedure.name,
        isNearest && numberedName(call, caller),
        caller === routine && labelledName(call),
      ];
      const name = names.find((each) => each && `${path}.`.startsWith(`${each}.`));
      if (!name) continue;
      callees.add(graph.calleeOf(node, call));
      rest = path.slice(name.length + 1);
    }
  }
  return followPath(rest, [...callees], graph);
}

export function followWrittenPath(path: string, from: Routine): readonly PathEnd<Routine>[] {
  return followPath<Routine>(path, [from], ROUTINES);
}

/** Reports a name after `at` that means no label of the process. */
export function resolveLabelPath(r: NameResolver, path: ast.Name, process: ProcessSymbol): void {
  if (path.text === "done" || followWrittenPath(path.text, process).length > 0) return;
  const isAboutCalls = process.calls.length > 0 || r.globals.get(path.text.replace(/[.[].*/, ""))?.kind === "procedure";
  if (isAboutCalls) r.report(unknownPath(path, process, proceduresBelow(process)));
  else checkLabel(r, path, process);
}

/** Warns about `P at cs` for `cs: work()`, unless its declaration also names a place within a call. */
export function findLabelsBeforeCalls(r: NameResolver): readonly Diagnostic[] {
  if (r.calls.size === 0) return [];
  // A goal that is true in fewer states is only harder to reach.
  const isGoal = (d: ast.ClaimDeclaration): boolean => d.claim === "reachable" || d.claim === "always possible";
  // The prover gives these names to its lemmas, which mean exactly the labels that they list.
  const isLemma = (d: ast.ClaimDeclaration): boolean => /^(Reason\d*|Lemma\d+)$/.test(d.name.text);
  const claims = r.spec.declarations.filter(
    (d) => d.kind === "def" || (d.kind === "claim" && !isGoal(d) && !isLemma(d)),
  );
  return claims.flatMap((d) => {
    const ends = expressionsIn(d).flatMap((e) => {
      const process = e.kind === "at" ? processNamedBy(e.process, r) : undefined;
      if (e.kind !== "at" || process === undefined) return [];
      return e.labels.flatMap((path) => followWrittenPath(path.text, process).map((end) => ({ ...end, path })));
    });
    const warned = new Set<Call>();
    return ends.flatMap(({ node, label, path }) => {
      const call = label === undefined ? undefined : node.calls.find((each) => each.label?.text === label);
      if (call === undefined || warned.has(call)) return [];
      warned.add(call);
      const below = withCallees<Routine>([call.procedure], ROUTINES);
      return ends.some((end) => below.includes(end.node)) ? [] : [labelBeforeCall(path, call)];
    });
  });
}
