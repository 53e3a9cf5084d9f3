import type * as ast from "../syntax/ast.js";
import { declarationStatements, expressionsIn, variantsIn } from "../syntax/visit.js";

/** A name of a file that an import leaves out. */
export interface Withheld {
  readonly name: ast.Name;
  readonly kind: ast.Declaration["kind"];
  /** For a definition or macro: the variable, channel, step or claim that it needs, directly or not. */
  readonly needs: Withheld | undefined;
}

export interface Exports {
  /** Constants, types, assumptions, and the definitions and macros that need nothing else. In the order of the text. */
  readonly declarations: readonly ast.Declaration[];
  readonly withheld: ReadonlyMap<string, Withheld>;
}

const EXPORTED: ReadonlySet<string> = new Set(["const", "type", "assume", "def", "macro", "procedure"]);

type Callable = ast.DefDeclaration | ast.MacroDeclaration | ast.ProcedureDeclaration;

function isCallable(d: ast.Declaration): d is Callable {
  return d.kind === "def" || d.kind === "macro" || d.kind === "procedure";
}

/** Splits the declarations of a file. No name shadows another, so the text of a name identifies its declaration. */
export function exportsOf({ declarations }: ast.Spec): Exports {
  const withheld = new Map<string, Withheld>();
  const users = new Map<string, Callable[]>();
  for (const d of declarations) {
    if (isCallable(d)) {
      for (const name of new Set(namesUsedBy(d))) users.set(name, [...(users.get(name) ?? []), d]);
    } else if (!EXPORTED.has(d.kind)) {
      for (const name of declaredNames(d)) withheld.set(name.text, { name, kind: d.kind, needs: undefined });
    }
  }
  for (const [text, used] of withheld) {
    // A call of `last` is one of the built-in function, even if a variable has that name.
    const mayBeCalled = used.kind !== "var" && used.kind !== "channel";
    for (const { name, kind } of [...(users.get(text) ?? []), ...((mayBeCalled && users.get(`${text}()`)) || [])])
      withheld.getOrInsert(name.text, { name, kind, needs: used.needs ?? used });
  }
  const isExported = (d: ast.Declaration): boolean =>
    EXPORTED.has(d.kind) && !(isCallable(d) && withheld.has(d.name.text));
  return { declarations: declarations.filter(isExported), withheld };
}

/** Returns the names in a declaration, those of calls with `()` after them. */
function namesUsedBy(d: Callable): readonly string[] {
  const macros = declarationStatements(d).filter((s) => s.kind === "macro");
  const inExpressions = expressionsIn(d).flatMap((e) => {
    if (e.kind === "name") return [e.text];
    if (e.kind === "call") return [`${e.callee.text}()`];
    return "step" in e ? [e.step.name.text] : [];
  });
  return [...macros.map(({ name }) => name.text), ...inExpressions];
}

/** Returns the names that a declaration adds to the global scope. */
export function declaredNames(d: ast.Declaration): readonly ast.Name[] {
  if (d.kind === "type") return [d.name, ...variantsIn(d).map(({ name }) => name)];
  return "name" in d && d.kind !== "model" && d.kind !== "show" ? [d.name] : [];
}
