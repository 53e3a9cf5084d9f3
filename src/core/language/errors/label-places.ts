import { present } from "../../base/present.js";
import { isInside } from "../../base/source.js";
import type { GuestCode } from "../lower/places.js";
import type { ResolvedSpec } from "../names/symbols.js";
import { hasSteps } from "../processes/paths.js";
import type * as ast from "../syntax/ast.js";
import { leadingVars } from "../syntax/visit.js";
import { type Body, bodyAround, levelsAround, usesAcross } from "./repairs.js";
import { findBindingStatement } from "./stored-names.js";

/*
 * Finds the place of the label that gives guest code a step of its own. Directly before the code, a label could end a
 * name that is in use, split a `for`, or commit an `either` to a branch that then blocks. So it moves up, at most to
 * the call. The code that it passes is private, so it does not matter in which step that runs.
 */

export interface LabelPlace {
  readonly statement: ast.Statement;
  /** Before the statement, after its call, at the end of its block, or before the initial values of all locals. */
  readonly part: GuestCode["part"] | "locals";
  readonly body: Body;
}

export function findLabelPlace(code: GuestCode, resolved: ResolvedSpec): LabelPlace {
  const body = present(bodyAround(code.statement, resolved));
  const passed = pathTo(code, body);
  const locals = prologueOf(body);
  const isAfterContinue = code.part === "advance" && passed[1]?.statement.kind === "continue";
  let { statement, part } = isAfterContinue ? present(passed[1]) : code;
  while (part === "whole") {
    const { span } = statement;
    const unsplit = passed
      .map((each) => each.statement)
      .filter((s) => s.kind === "either" || (s.kind === "for" && !hasSteps(s, resolved)))
      .filter((s) => s !== statement && isInside(span, s.span));
    const uses = usesAcross(statement, body, resolved);
    const binders = uses.flatMap(({ symbol }) => findBindingStatement(resolved.spec, symbol) ?? []);
    const [earliest] = [...unsplit, ...binders].sort((a, b) => a.span.start - b.span.start);
    if (earliest === undefined) break;
    statement = earliest;
    if (resolved.calls.has(statement)) part = "result";
  }
  const isLocal = locals.some((local) => local === statement);
  return isLocal ? { statement: present(locals[0]), part: "locals", body } : { statement, part, body };
}

/** Returns the leading `var`s of a procedure up to its last local. A label among them would make that a temporary. */
export function prologueOf({ kind, body }: Body): readonly ast.StatementNode<"var">[] {
  const leading = kind === "procedure" ? leadingVars(body) : [];
  return leading.slice(0, leading.findLastIndex(({ type }) => type !== undefined) + 1);
}

/** Returns the code, and all that surely ran before it since control entered its body or returned to it. */
function pathTo(code: GuestCode, body: Body): readonly GuestCode[] {
  const path: GuestCode[] = [];
  for (let each: GuestCode | undefined = code; each?.call === code.call; each = each.previous) {
    if (!isInside(each.statement.span, body.span)) break;
    path.push(each);
    if (each.part === "result") break;
  }
  return path;
}

/** True if a label at this place makes the code a part of a step of its own body. */
export function isRepairedBy({ statement, part, body }: LabelPlace, code: GuestCode): boolean {
  const path = pathTo(code, body);
  if (part === "locals") return prologueOf(body).some((local) => path.some((each) => each.statement === local));
  if (part === "advance" && path.some((each) => each.statement.kind === "continue")) return false;
  if (path.some((each) => each.statement === statement && each.part === part)) return true;
  // A path that lacks the return has left the block of the call at its end.
  if (path.length === 0 || path.at(-1)?.part === "result") return false;
  const [call, ...rest] = levelsAround(code.call.statement, body.body)[0] ?? [];
  return part === "result" ? call === statement : part === "whole" && rest.includes(statement);
}
