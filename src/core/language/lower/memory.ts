import { present } from "../../base/present.js";
import type { LabelPlace, MemorySettings } from "../../model/analysis/settings.js";
import type * as ir from "../../model/ir.js";
import { noRoomForWrites } from "../errors/memory-lines.js";
import { FLUSHED } from "../names/builtin-names.js";
import { followPath } from "../names/label-paths.js";
import type * as ast from "../syntax/ast.js";
import { ghostsOf, labelListsOf, memoryChoiceOf } from "../syntax/memory.js";
import { ConstantError } from "./bounds.js";
import { COPIES } from "./calls/copies.js";
import { asKind, BOOL, type Context, INT, lookUp } from "./context.js";

/** Requires that the spec is lowered. */
export function lowerMemory(model: ast.ModelDeclaration, context: Context): MemorySettings | undefined {
  const choice = memoryChoiceOf(model);
  if (choice === undefined) return undefined;
  const ghosts = new Set(ghostsOf(model).map((name) => asKind(context.symbol(name), "variable")));
  const placesAfter = (kind: ast.LabelList["kind"]): readonly LabelPlace[] => {
    const labels = labelListsOf(model).flatMap((list) => (list.kind === kind ? list.labels : []));
    const places = labels.flatMap((label) => (label.path ? placesOf(label, context) : []));
    return [...new Map(places.map((place) => [`${place.process} ${place.label}`, place])).values()];
  };
  const owners = labelListsOf(model).flatMap(({ labels }) => labels.map(({ owner }) => context.symbol(owner)));
  // A model can inherit `atomic x` from one with another level.
  const registers = owners.flatMap((each) =>
    each.kind === "variable" && choice.level === "safe" ? lookUp(each.declaration, context.slotOf) : [],
  );
  return {
    level: choice.level,
    ghosts: [...ghosts].map(({ declaration }) => lookUp(declaration, context.slotOf)),
    atomic: placesAfter("atomic"),
    registers: [...new Set(registers)],
    fences: placesAfter("fence before"),
    max: lowerBound("max", choice, context),
    upTo: lowerBound("up to", choice, context),
    flushed: context.flushed,
    span: choice.span,
  };
}

function placesOf({ owner, path, span }: ast.ListedLabel, context: Context): readonly LabelPlace[] {
  return [...context.layouts].flatMap(([{ declaration }, { copies }]) => {
    const process = lookUp(declaration, context.processOf);
    const owners = copies.filter(({ routine }) => routine === context.symbol(owner));
    const ends = followPath(present(path).text, owners, COPIES);
    return ends.map(({ node, label }) => ({ process, label: lookUp(present(label), node.labels).index, span }));
  });
}

/** Returns a literal, which is also valid in the copies of the model that queries make. */
function lowerBound(kind: "max" | "up to", { options }: ast.MemoryChoice, context: Context): ir.Expr | undefined {
  const option = options.find((each) => each.kind === kind);
  if (option === undefined || option.kind === "except") return undefined;
  const { span } = option.value;
  const value = context.evaluateBound(option.value);
  if (kind === "max" && value < 1) throw new ConstantError(noRoomForWrites(span, value));
  return { kind: "literal", type: INT, span, value };
}

/** `flushed` is a definition, whose body the rewriting replaces. */
export function lowerFlushed({ span }: ast.Node, context: Context): ir.Expr {
  const body: ir.Expr = { kind: "literal", type: BOOL, span, value: true };
  context.flushed ??= context.definitions.push({ name: FLUSHED.name, parameters: [], body, doc: undefined, span }) - 1;
  return { kind: "call", type: BOOL, span, definition: context.flushed, arguments: [] };
}
