import type { Control } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { blocksOf } from "../syntax/visit.js";

/**
 * The paths from the start of a statement or block to one of its exits. `hasUnlabelled`: there is one without a label.
 * `label`: the last label, or the name of the last call, on one that has any. A path that ends in `goto` has no exit.
 */
export interface Paths {
  readonly hasUnlabelled: boolean;
  readonly label: ast.Name | undefined;
}

type Exit = "end" | "break" | "continue" | "return";
export type Exits = Readonly<Record<Exit, Paths>>;
export type Loop = ast.StatementNode<"for" | "while">;

const STRAIGHT: Paths = { hasUnlabelled: true, label: undefined };
const NO_PATH: Paths = { hasUnlabelled: false, label: undefined };
const NO_EXIT: Exits = mapExits(() => NO_PATH);
const EMPTY_BLOCK: Exits = { ...NO_EXIT, end: STRAIGHT };

function mapExits(pathsTo: (exit: Exit) => Paths): Exits {
  return { end: pathsTo("end"), break: pathsTo("break"), continue: pathsTo("continue"), return: pathsTo("return") };
}

export function exists({ hasUnlabelled, label }: Paths): boolean {
  return hasUnlabelled || label !== undefined;
}

export function pathsThrough(block: ast.Block, control: Control): Exits {
  return block.statements.reduce((before, statement) => {
    const own = pathsOf(statement, control);
    return mapExits((exit) => anyOf([exit === "end" ? NO_PATH : before[exit], followedBy(before.end, own[exit])]));
  }, EMPTY_BLOCK);
}

/** Without a path before them, statements can still be entered at a label inside them. */
function followedBy(before: Paths, own: Paths): Paths {
  return {
    hasUnlabelled: before.hasUnlabelled && own.hasUnlabelled,
    label: own.label ?? (own.hasUnlabelled ? before.label : undefined),
  };
}

function anyOf(paths: readonly Paths[]): Paths {
  return {
    hasUnlabelled: paths.some((path) => path.hasUnlabelled),
    label: paths.find((path) => path.label !== undefined)?.label,
  };
}

export function pathsOf(statement: ast.Statement, control: Control): Exits {
  const call = control.calls.get(statement);
  const own = call ? { hasUnlabelled: mayTakeNoStep(call.procedure.declaration, control), label: call.name } : STRAIGHT;
  switch (statement.kind) {
    case "label":
      return { ...NO_EXIT, end: { hasUnlabelled: false, label: statement.name } };
    case "goto":
      return NO_EXIT;
    case "break":
    case "continue":
    case "return":
      return { ...NO_EXIT, [statement.kind]: own };
    case "if":
    case "either":
    case "match":
    case "pick": {
      const branches = blocksOf(statement).map((block) => pathsThrough(block, control));
      if (statement.kind === "if" && statement.else === undefined) branches.push(EMPTY_BLOCK);
      return mapExits((exit) => anyOf(branches.map((branch) => branch[exit])));
    }
    case "for":
    case "while":
      return pathsOfLoop(statement, control);
    case "assign":
    case "let":
    case "var":
    case "macro":
    case "skip":
    case "when":
    case "assert":
    case "send":
    case "receive":
    case "crash":
      return { ...NO_EXIT, end: own };
  }
}

function pathsOfLoop(loop: Loop, control: Control): Exits {
  const entry = control.isRepaired?.(loop) ? { hasUnlabelled: false, label: { text: "", span: loop.span } } : STRAIGHT;
  const written = pathsThrough(loop.body, control);
  const body = mapExits((exit) => followedBy(entry, written[exit]));
  const round = anyOf([body.end, body.continue]);
  const toTest = anyOf([loop.kind === "while" ? entry : STRAIGHT, round]);
  const isEntered = loop.kind === "for" && control.nonEmptyLoops.has(loop) && hasSteps(loop, control);
  const finished = isEndless(loop) ? NO_PATH : isEntered ? round : toTest;
  const end = anyOf([finished, followedBy(toTest, body.break)]);
  return { ...NO_EXIT, end, return: followedBy(toTest, body.return) };
}

/** Returns the paths from the start of an iteration to the next one. */
export function roundsOf({ body }: Loop, control: Control): Paths {
  const exits = pathsThrough(body, control);
  return anyOf([exits.end, exits.continue]);
}

const stepless = new WeakMap<Control, Map<ast.ProcedureDeclaration, boolean>>();

export function mayTakeNoStep(procedure: ast.ProcedureDeclaration, control: Control): boolean {
  const known = stepless.getOrInsertComputed(control, () => new Map<ast.ProcedureDeclaration, boolean>());
  if (!known.has(procedure)) {
    // Recursion, and a procedure without any label, are reported at the procedure alone.
    known.set(procedure, false);
    const exits = pathsThrough(procedure.body, control);
    const hasAny = procedure.body.statements.some((statement) => hasSteps(statement, control));
    known.set(procedure, hasAny && (exits.end.hasUnlabelled || exits.return.hasUnlabelled));
  }
  return known.get(procedure) === true;
}

export function isLoop(statement: ast.Statement | undefined): statement is Loop {
  return statement?.kind === "for" || statement?.kind === "while";
}

/** True for `while true`. */
export function isEndless(loop: Loop): boolean {
  const isTrue = (e: ast.Expr): boolean => (e.kind === "paren" ? isTrue(e.inner) : e.kind === "bool" && e.value);
  return loop.kind === "while" && isTrue(loop.condition);
}

/** True for a label or a call. */
export function endsStep(statement: ast.Statement, { calls }: Control): boolean {
  return statement.kind === "label" || calls.has(statement);
}

/** True if the statement is or contains a label or a call. */
export function hasSteps(statement: ast.Statement, control: Control): boolean {
  const isIn = ({ statements }: ast.Block): boolean => statements.some((inner) => hasSteps(inner, control));
  return endsStep(statement, control) || blocksOf(statement).some(isIn);
}

/** Returns each `break`, `continue` and `return` that leaves these statements. */
export function jumpsOf(statements: readonly ast.Statement[]): readonly ast.Statement[] {
  return statements.flatMap((statement) => {
    if (statement.kind === "break" || statement.kind === "continue" || statement.kind === "return") return statement;
    const inner = blocksOf(statement).flatMap((block) => jumpsOf(block.statements));
    return isLoop(statement) ? inner.filter(({ kind }) => kind === "return") : inner;
  });
}
