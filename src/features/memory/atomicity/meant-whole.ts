import { present } from "../../../core/base/present.js";
import { type Cells, type Place, placeOf } from "../../../core/model/analysis/cells.js";
import type { Block, Statement, Type } from "../../../core/model/ir.js";
import { allParts, blocksOf, ownExpressions, unchecked } from "../../../core/model/visit.js";
import { statementsOf } from "../../shared/ending.js";

/** True if the text suggests that a step stands for an atomic operation, and not for lines of a program. */
export function isMeantWhole(body: Block, cells: Cells): boolean {
  const statements = statementsOf(body);
  const blocks = [body, ...statements.flatMap(blocksOf)];
  const accessed = statements.flatMap((each) => accessedBy(each, cells));
  if (accessed.some(({ slot }) => !isMadeOfWords(present(cells.model.variables[slot]).type))) return true;
  if (blocks.some((block) => hasSwap(block, cells))) return true;
  const locks = listAcquired(statements, cells);
  return locks.some((lock) => !blocks.some((block) => hasAccessAfterRelease(block, lock, cells)));
}

function isMadeOfWords(type: Type): boolean {
  if (type.kind === "function") return isMadeOfWords(type.value);
  if (type.kind === "record") return type.fields.every((field) => isMadeOfWords(field.type));
  if (type.kind === "option") return type.of.kind !== "record" && isMadeOfWords(type.of);
  if (type.kind === "variants") return type.variants.every(({ fields }) => fields.length === 0);
  return ["bool", "int", "range", "symmetric"].includes(type.kind);
}

/** Returns the shared places of a statement, without those of nested blocks. */
function accessedBy(statement: Statement, { model, shared }: Cells): Place[] {
  const parts = ownExpressions(statement).flatMap((expr) => allParts(expr, model.definitions));
  const places = [...(statement.kind === "assign" ? [statement] : []), ...parts.flatMap((part) => placeOf(part) ?? [])];
  return places.filter(({ slot }) => shared.has(slot));
}

/** Returns the places that the statements wait for and then assign. */
function listAcquired(statements: readonly Statement[], cells: Cells): Place[] {
  return statements.flatMap((wait, at) => {
    if (wait.kind !== "when" && wait.kind !== "pick") return [];
    const later = statements.slice(at + 1);
    return accessedBy(wait, cells).filter((place) => later.some((each) => isWriteOf(place, each)));
  });
}

/** The second assignment to a lock releases it, so it does not protect what follows. */
function hasAccessAfterRelease(block: Block, lock: Place, cells: Cells): boolean {
  const release = block.filter((each) => isWriteOf(lock, each))[1];
  const rest = release === undefined ? [] : block.slice(block.indexOf(release) + 1);
  return statementsOf(rest).some((each) => accessedBy(each, cells).length > 0);
}

/** True for `old := cell  cell := mine` with two locals, as in a queue lock. */
function hasSwap(block: Block, { model, shared }: Cells): boolean {
  const isLocal = ({ slot }: Place): boolean => model.variables[slot]?.role.kind === "local";
  return block.some((read, at) => {
    const write = block[at + 1];
    if (read.kind !== "assign" || write?.kind !== "assign" || !shared.has(write.slot)) return false;
    const [cell, mine] = [read, write].map(({ value }) => placeOf(unchecked(value)));
    if (cell === undefined || mine === undefined) return false;
    return isWriteOf(cell, write) && isLocal(read) && isLocal(mine) && mine.slot !== read.slot;
  });
}

function isWriteOf(place: Place, statement: Statement): boolean {
  return statement.kind === "assign" && statement.slot === place.slot && shapeOf(statement) === shapeOf(place);
}

/** Is equal for keys and fields that are written alike. */
function shapeOf({ path }: Place): string {
  const keys = path.map((access) => (access.kind === "key" ? unchecked(access.key) : access));
  return JSON.stringify(keys, (name, value: unknown) => (name === "span" || name === "type" ? undefined : value));
}
