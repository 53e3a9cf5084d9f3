import { cover, type Span } from "../../../core/base/source.js";
import type { Listing } from "../../../core/contracts/step-code.js";
import { findLabels } from "../../pluscal/labels.js";
import { allStatements, type Statement } from "../../pluscal/tree.js";
import type { TlaModel } from "../model.js";

const CLOSER = /^[\s;]*(\}|end\s+(while|if|either|with)\b)/;
/** A string, a comment up to the end of its line, a comment in brackets that may have others inside, or a word. */
const TOKEN = /"(?:\\.|[^"\\])*"|\\\*.*|\(\*(?:\(\*[\s\S]*?\*\)|[\s\S])*?\*\)|\w+/g;

/** Returns the code around a label. A constant that is `TRUE` or `FALSE` has its value beside each use. */
export function listingAt(label: Span, { source, constants }: TlaModel): Listing | undefined {
  const file = source.fileAt(label.start);
  const labels = findLabels(file.source.text, file.start);
  const routine = labels.find(({ span }) => span.start === label.start)?.routine;
  if (routine === undefined) return undefined;
  // The statements of a macro stand before the routine.
  const extentOf = (block: readonly Statement[]): Span | [] => {
    const own = allStatements(block).flatMap(({ spans }) => spans.filter(({ start }) => start > routine.span.start));
    return own.length === 0 ? [] : own.reduce(cover);
  };
  const blocks = allStatements(routine.body).flatMap((each) => each.blocks.flatMap(extentOf));
  let [{ start, end } = label] = [routine.body].flatMap(extentOf);
  // No span has the ends of the last statement's blocks.
  for (;;) {
    const [text, [closer = ""]] = [
      source.slice({ start, end }),
      CLOSER.exec(source.slice({ start: end, end: end + 200 })) ?? [],
    ];
    if (closer === "" || (closer.endsWith("}") && text.split("{").length <= text.split("}").length)) break;
    end += closer.length;
  }
  const rewordings = [...source.slice({ start, end }).matchAll(TOKEN)].flatMap(({ 0: text, index }) => {
    const span = { start: start + index, end: start + index + text.length };
    if (text.startsWith("(*")) return { ...span, text: "", settings: [] };
    const value = constants.find(({ name }) => name === text)?.value;
    const settings = [`${text} = ${value ? "TRUE" : "FALSE"}`];
    return typeof value === "boolean" ? { ...span, text, settings } : [];
  });
  const procedure = routine.kind === "procedure" ? routine.name : undefined;
  return { span: { start, end }, procedure, labels: labels.map(({ span }) => span), blocks, rewordings };
}
