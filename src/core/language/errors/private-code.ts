import { type Diagnostic, error, warning } from "../../base/diagnostic.js";
import type { JoinedCode } from "../../base/joined-code.js";
import { present } from "../../base/present.js";
import { characterAt, isInside, type Source, type Span } from "../../base/source.js";
import type { GuestCode } from "../lower/places.js";
import { findVariablePart } from "../names/constant-expressions.js";
import { lineOf } from "../print/expressions.js";
import { blocksOf } from "../syntax/visit.js";
import type { TypedSpec } from "../typing/typed-spec.js";
import { declarations, type Edit, gapAt, insertion, labelFix, withFix } from "./fixes.js";
import { findLabelPlace, isRepairedBy, type LabelPlace, prologueOf } from "./label-places.js";
import { declareText, joinChanges, levelsAround, type Repair, RepairWriter, replaceText } from "./repairs.js";
import { assignmentEdit, textBeforeValue } from "./stored-names.js";

/* Code that runs in a step of another body. */

export interface Offence {
  readonly kind: "shared" | "blocks" | "observed" | "durable" | "claimed";
  /** The variable, or the keyword that blocks. */
  readonly name: string;
  readonly span: Span;
}

function reasonOf({ kind, name }: Offence): string {
  switch (kind) {
    case "shared":
      return `it uses \`${name}\`, and no other process could come in between`;
    case "blocks":
      return `its \`${name}\` could disable that step`;
    case "observed":
      return `it assigns \`${name}\`, which others read, and none of them could come in between`;
    case "durable":
    case "claimed":
      return `it assigns \`${name}\`, which survives a crash, and no crash could come in between`;
  }
}

/** Returns one error for each label that is needed. */
export function notPrivate(offences: ReadonlyMap<GuestCode, Offence>, typed: TypedSpec): readonly Diagnostic[] {
  if (offences.size === 0) return [];
  const writer = new RepairWriter(typed);
  return findNeededLabels([...offences.keys()], typed).map(({ code, place }) => {
    const offence = present(offences.get(code));
    const span = spanOf(code, offence);
    const notes = [{ message: "only a label ends a step: a call and its return do not", span: code.call.name.span }];
    if (place.part === "whole" && place.statement !== code.statement)
      notes.push({ message: "the label belongs here", span: characterAt(place.statement.span.start) });
    const message = `this would run in the step \`${nearestStep(code, [...offences.keys()])}\`: ${reasonOf(offence)}`;
    const { changes, fix } = repairAt(place, newLabelFor(place, code, writer), code, writer);
    const hint = `give it a step of its own: ${joinChanges(changes)}`;
    return withFix(error("E0519", span, message, { notes, hint }), fix);
  });
}

export type ClaimedAssignment = Pick<JoinedCode, "variable" | "readers">;

/** Returns an entry for each label that these assignments would need. */
export function describeJoinedCode(
  claimed: ReadonlyMap<GuestCode, readonly ClaimedAssignment[]>,
  typed: TypedSpec,
  source: Source,
): readonly JoinedCode[] {
  if (claimed.size === 0) return [];
  const writer = new RepairWriter(typed);
  const all = [...claimed.keys()];
  return findNeededLabels(all, typed).map(({ code, place }) => {
    const covered = [code, ...all.filter((each) => isRepairedBy(place, each))];
    const assignments = covered.flatMap((each) => present(claimed.get(each)));
    const label = newLabelFor(place, code, writer);
    const quoted = `\`${source.slice(code.statement.span).replace(/\s+/g, " ")}\``;
    const { changes, fix } = repairAt(place, label, code, writer, quoted);
    return {
      readers: [...new Set(assignments.flatMap(({ readers }) => readers))],
      span: code.statement.span,
      variable: present(assignments[0]).variable,
      label,
      place: place.statement.span.start,
      body: place.body.span,
      advice: joinChanges(changes),
      edits: fix(source, writer).edits,
    };
  });
}

/** Returns few places for labels, after which none of the code is guest code. */
function findNeededLabels(all: readonly GuestCode[], { resolved }: TypedSpec) {
  const startOf = ({ statement, part }: Pick<LabelPlace, "statement" | "part">): number =>
    part === "advance" ? statement.span.end : statement.span.start;
  let needed: { readonly code: GuestCode; readonly place: LabelPlace }[] = [];
  for (const code of all.toSorted((a, b) => startOf(a) - startOf(b))) {
    if (needed.some(({ place }) => isRepairedBy(place, code))) continue;
    const place = findLabelPlace(code, resolved);
    const isNeedless = (other: LabelPlace): boolean =>
      all.every((each) => !isRepairedBy(other, each) || isRepairedBy(place, each));
    needed = [...needed.filter((other) => !isNeedless(other.place)), { code, place }];
  }
  return needed;
}

/** Several steps may reach the code. One that first passes a whole call or loop may never do so in a behaviour. */
function nearestStep(code: GuestCode, all: readonly GuestCode[]): string {
  const distanceOf = ({ previous }: GuestCode): number => (previous === undefined ? 0 : 1 + distanceOf(previous));
  const copies = all.filter(
    ({ statement, call, process }) => statement === code.statement && call === code.call && process === code.process,
  );
  return copies.reduce((nearest, each) => (distanceOf(each) <= distanceOf(nearest) ? each : nearest)).step;
}

/** Of a statement with blocks, only the head or the offending condition is meant. */
function spanOf({ statement }: GuestCode, offence: Offence): Span {
  const { span } = statement;
  const [block] = blocksOf(statement);
  if (block === undefined) return span;
  const isPart = isInside(offence.span, span) && offence.span.start > span.start;
  return isPart ? offence.span : { start: span.start, end: span.start + statement.kind.length };
}

export function crashHiddenFromClaim(code: GuestCode, offence: Offence): Diagnostic {
  return warning("W0113", code.statement.span, `this runs in the step \`${code.step}\`: ${reasonOf(offence)}`, {
    hint: "a claim reads it. Assign it after a label of its own. Otherwise, the real system must do both atomically",
  });
}

function newLabelFor({ part, body }: LabelPlace, { call }: GuestCode, writer: RepairWriter): string {
  const isEntry = part === "locals" || call.procedure.declaration === body;
  return isEntry ? writer.newLabel(body) : writer.newLabel(body, call.name.text);
}

/** @param subject what the changes call the code */
function repairAt(
  place: LabelPlace,
  label: string,
  code: GuestCode,
  writer: RepairWriter,
  subject = "this statement",
): Repair {
  const { statement, part, body } = place;
  if (part === "locals") return movedInitialValues(place, label, writer);
  const labelAt = (offset: number, where: string, space = ""): Repair => ({
    changes: [`put the label \`${label}:\` ${where}`],
    fix: () => labelFix(label, [insertion(offset, `${space}${label}: `)]),
  });
  if (part === "advance") return labelAt(statement.span.end - 1, "at the end of the loop's block", " ");
  if (part === "whole") {
    const isPlain = statement === code.statement && blocksOf(statement).length === 0;
    return labelAt(statement.span.start, `before ${isPlain ? subject : `the \`${statement.kind}\``}`);
  }
  const { procedure, use } = present(writer.resolved.calls.get(statement));
  const call = use.kind === "call" ? lineOf(use) : "";
  const head = textBeforeValue(statement);
  const symbol = statement.kind === "let" ? writer.resolved.symbolOf.get(statement.pattern) : undefined;
  const own = symbol?.kind === "binding" && writer.isUnique(symbol) ? symbol.name : undefined;
  const name = own ?? writer.resultName(procedure);
  const rest = own === undefined ? ` ${head} ${name}` : "";
  const locals = [writer.resultText(name, procedure)];
  const next = levelsAround(statement, body.body)[0]?.[1];
  return {
    changes: [declareText(locals, body), replaceText(`${head} ${call}`, `${name} := ${call}  ${label}:${rest}`)],
    fix: (source) =>
      labelFix(label, [
        ...declarations(locals, body, source),
        assignmentEdit(statement, use, name),
        rest === "" && next !== undefined
          ? insertion(next.span.start, `${label}: `)
          : insertion(statement.span.end, `${gapAt(statement, source)}${label}:${rest}`),
      ]),
  };
}

/** Gives all locals constant values, and assigns the written ones after a label. */
function movedInitialValues({ body }: LabelPlace, label: string, writer: RepairWriter): Repair {
  const { resolved, typed } = writer;
  const changes: string[] = [];
  const edits: Edit[] = [];
  const steps = [`${label}:`];
  const locals = prologueOf(body);
  for (const [at, local] of locals.entries()) {
    const call = resolved.calls.get(local);
    if (local.type !== undefined && call === undefined && !findVariablePart(local.value, resolved)) continue;
    const symbol = resolved.symbolOf.get(local.name);
    const type = symbol?.kind === "binding" ? typed.bindingType.get(symbol) : undefined;
    const [name, value] = [local.name.text, lineOf(local.value)];
    const declaration = writer.localText(name, type, local.type);
    changes.push(replaceText(`${textBeforeValue(local)} ${value}`, declaration));
    edits.push({ span: local.span, text: declaration });
    steps.push(` ${name} := ${value}`);
    if (call !== undefined && body.body.statements[at + 1]?.kind !== "label")
      steps.push(` ${writer.newLabel(body, call.name.text)}:`);
  }
  const text = steps.join(" ").replaceAll(":  ", ": ");
  const last = present(locals.at(-1));
  return {
    changes: [...changes, `write \`${text}\` after the declaration of \`${last.name.text}\``],
    fix: (source) => labelFix(label, [...edits, insertion(last.span.end, gapAt(last, source) + text)]),
  };
}
