import { present } from "../../../core/base/present.js";
import type { Source, Span } from "../../../core/base/source.js";
import { lineAt } from "../../../core/base/sources/locate.js";
import type { CrashEdit, CrashRepair } from "../../../core/contracts/crash-caveat.js";
import { insertion } from "../../../core/language/errors/fixes.js";
import type { Model } from "../../../core/language/model.js";
import { crashOf } from "../../../core/language/processes/labels.js";
import type * as ast from "../../../core/language/syntax/ast.js";
import { levelsOf } from "../../../core/language/syntax/progress.js";
import { scan } from "../../../core/language/syntax/tokens.js";
import { declarationsOf, expressionsIn } from "../../../core/language/syntax/visit.js";
import { unusedName } from "../../shared/doubts/steps/add-labels.js";
import { type EndingProcess, isInProgressBlock } from "./exits.js";

/** Gives processes a last label at which they can crash, and which counts as `done` wherever the spec tests that. */
export function lastLabelRepair(ending: readonly EndingProcess[], model: Model): CrashRepair {
  const repairs = ending.map((each) => addLastLabel(each, model));
  const guards = ending.map(({ process: { name, parameter } }) => {
    const member = parameter === undefined ? name : `${name}(${parameter.name})`;
    return `\`when not (${member} at done)\``;
  });
  const changes = repairs.map(({ advice }) => advice).join(" Also ");
  const condition = "Only if the real process cannot crash after its last statement";
  const alternative = `${condition}, begin \`on crash\` with ${guards.join(" or ")}.`;
  return {
    advice: `To check that crash, ${changes} ${alternative}`,
    edits: inTextOrder(repairs.flatMap(({ edits }) => edits)),
  };
}

/** Returns the name of the last label after the repair. */
export function lastLabelOf({ lastLabel }: EndingProcess, source: Source): string {
  return lastLabel ?? unusedName("end", source);
}

function addLastLabel(ending: EndingProcess, model: Model): CrashRepair {
  const { source, tree } = model;
  const { process, exits, lastLabel, tests } = ending;
  const label = lastLabelOf(ending, source);
  const rankings = tree.spec.declarations
    .flatMap(expressionsIn)
    .flatMap((each) => (each.kind === "at" && each.ranking ? each : []));
  const rankingAt = ({ start, end }: Span) => rankings.find(({ span }) => span.start === start && span.end === end);
  const ranked = tests
    .flatMap(({ span }) => rankingAt(span) ?? [])
    .flatMap((each) => rankLastLabel(each, ending, model));
  const widened = tests
    .filter(({ span }) => !rankingAt(span))
    .map(({ span }): CrashEdit => {
      const text = source.slice(span);
      const start = span.start + present(scan(text).tokens.findLast((token) => token.text === "done")).span.start;
      const both = `${label}, done`;
      return { span: { start, end: start + "done".length }, text: text.endsWith("}") ? both : `{${both}}` };
    });
  const changes = [
    ...(widened.length === 0 ? [] : [`\`at {${label}, done}\` for \`at done\` ${linesOf(widened, source)}.`]),
    ...inTextOrder(ranked).map((edit) => `\`${edit.text.trim()}\` in the ranking ${linesOf([edit], source)}.`),
  ].join(" Write ");
  if (lastLabel !== undefined) return { advice: `write ${changes}`, edits: [...widened, ...ranked] };

  const declared = declarationsOf(tree.spec.declarations, "process");
  const declaration = present(declared.find(({ name }) => name.text === process.name));
  const crash = present(crashOf(declaration));
  const last = present(declaration.body.statements.at(-1));
  const statement = `${label}: skip`;
  const separator = separatorBefore(crash.span.start, source);
  const added =
    last === crash
      ? insertion(crash.span.start, statement + separator)
      : insertion(last.span.end, separator + statement);
  const written = exits.filter(({ span }) => span.start !== process.span.start);
  const jumps = written.map(({ span }) => ({ span, text: `goto ${label}` }));
  const sentences = [
    `add \`${statement}\` ${last === crash ? "before `on crash` in" : "at the end of"} ${process.name}.`,
    ...(jumps.length === 0 ? [] : [`Write \`goto ${label}\` for \`goto done\` ${linesOf(jumps, source)}.`]),
    ...(changes === "" ? [] : [`Write ${changes}`]),
  ];
  return { advice: sentences.join(" "), edits: [added, ...jumps, ...widened, ...ranked] };
}

/** In a `progress` block, the step from a new last label has to lower the rank. Any other ranking keeps its value. */
function rankLastLabel(ranking: ast.ExprNode<"at">, ending: EndingProcess, model: Model): CrashEdit[] {
  const isMeasure = isInProgressBlock(ranking.span, model);
  if (isMeasure && ending.lastLabel !== undefined) return [];
  const label = lastLabelOf(ending, model.source);
  const levels = isMeasure ? `${label} > done` : `{${label}, done}`;
  const done = ranking.labels.find(({ text }) => text === "done");
  if (done === undefined) return [insertion(ranking.span.end, ` > ${levels}`)];
  const isInBraces = levelsOf(ranking).some(({ labels, hasBraces }) => hasBraces && labels.includes(done));
  return [{ span: done.span, text: isInBraces ? `${label}, done` : levels }];
}

/** Adds an action after which no process crashes. */
export function stopCrashesRepair({ source, tree }: Model): CrashRepair {
  const flag = unusedName("mayCrash", source);
  const guard = `when ${flag}`;
  const variable = `var ${flag}: bool = true`;
  const action = `action ${unusedName("StopCrashes", source)} { ${guard}  ${flag} := false }`;
  const crashes = declarationsOf(tree.spec.declarations, "process").flatMap((each) => crashOf(each) ?? []);
  const guards = crashes.map(({ body }) => {
    const { start } = present(body.statements[0]).span;
    return insertion(start, guard + separatorBefore(start, source));
  });
  return {
    advice:
      `To require a path without a crash, add \`${variable}\` and \`${action}\`. ` +
      `Then begin ${crashes.length > 1 ? "each " : ""}\`on crash\` with \`${guard}\`.`,
    edits: inTextOrder([...guards, insertion(source.text.trimEnd().length, `\n\n${variable}\n${action}`)]),
  };
}

/** Returns a line break with the indentation of a statement that begins its line, and otherwise two blanks. */
function separatorBefore(inTable: number, table: Source): string {
  const { source, start } = table.fileAt(inTable);
  const offset = inTable - start;
  const before = source.text.slice(source.lineStart(source.lineOf(offset)), offset);
  return before.trim() === "" ? `\n${before}` : "  ";
}

/** A piece of text can occur several times in a model. */
function inTextOrder(edits: readonly CrashEdit[]): CrashEdit[] {
  const distinct = new Map(edits.map((edit) => [edit.span.start, edit]));
  return [...distinct.values()].sort((one, other) => one.span.start - other.span.start);
}

function linesOf(edits: readonly CrashEdit[], source: Source): string {
  const places = inTextOrder(edits).map(({ span }) => lineAt(source, span.start));
  const lines = new Set(places.map(({ line, file }) => (file === undefined ? `${line}` : `${line} of ${file}`)));
  return `in ${lines.size === 1 ? "line" : "lines"} ${[...lines].join(", ")}`;
}
