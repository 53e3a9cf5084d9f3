import { basename } from "node:path";
import type { Location } from "vscode-languageserver/node";
import { rangeOf } from "../../core/base/editor/positions.js";
import type { Source, Span } from "../../core/base/source.js";
import type { Outline } from "../../core/contracts/outline.js";
import { isStepsModel } from "../../core/language/model.js";
import { isInSync, SYNC_FILE } from "../../core/language/modules/sync.js";
import type { Model, TraceStep } from "../../index.js";
import { resolveUri } from "../../tools/editor/document.js";
import { importOf } from "../../tools/editor/imports.js";
import { actionsOf } from "../../tools/stepping/engine-of.js";
import { headerOffset } from "./tla-models.js";
import { normalizeUri, uriOf } from "./uris.js";

/** Relates the spans of a model to the document that was checked. */
export interface Places {
  /** The span in the document for what has no place of its own. */
  readonly start: Span;
  /** Returns the path of the file of a span, from the folder of the document; undefined for the document itself. */
  otherFile(span: Span): string | undefined;
  /** Returns the span in the document that stands for another file, or for a claim in it. */
  mention(path: string, claim: string | undefined): Span | undefined;
  /** Returns where a step begins: its label, or its action. The loss of a message has no place. */
  ofStep(step: TraceStep): Span | undefined;
  locate(span: Span): Location;
}

export function placesOf(model: Outline, uri: string): Places {
  return isStepsModel(model) ? placesInSpec(model, uri) : placesInModules(model, uri);
}

function placesInSpec({ source, chosen, actions, processes }: Model, uri: string): Places {
  // An editor cannot open the built-in file, so its `import` stands for it.
  const visible = (span: Span) =>
    (isInSync(span, source) ? importOf(source.fileAt(span.start).path ?? SYNC_FILE, source) : undefined) ?? span;
  const otherFile = (span: Span) => source.fileAt(visible(span).start).path;
  const spanOfLabel = (step: TraceStep): Span | undefined => {
    const label = processes.find(({ name }) => name === step.name)?.labels.find(({ name }) => name === step.from);
    return (label?.copyOf?.calls.find(({ isBuiltIn }) => isBuiltIn) ?? label)?.span;
  };
  const pathOfModel = chosen && otherFile(chosen.span);
  const ofModel = pathOfModel === undefined ? chosen?.span : importOf(pathOfModel, source);
  return {
    start: ofModel ?? { start: Math.max(0, source.text.search(/^spec\b/m)), end: source.text.length },
    otherFile,
    mention: (path) => importOf(path, source),
    ofStep: (step) =>
      step.kind === "action" ? actions.find(({ name }) => name === step.name)?.span : spanOfLabel(step),
    locate: (span) => locationOf(source, visible(span), uri, otherFile(span)),
  };
}

/** The document is the main module or its configuration. A span in a built-in module counts as its start. */
function placesInModules(model: Outline, uri: string): Places {
  const { source: table } = model;
  const files = [{ source: table, start: 0, path: basename(table.name) }, ...table.others];
  const own = files.find(({ source }) => uriOf(source.name) === normalizeUri(uri)) ?? table.fileAt(0);
  const { text, name: ownName } = own.source;
  const start = { start: own.start + headerOffset(text), end: own.start + text.length };
  const nameAt = (span: Span): string => table.locate(span).source.name;
  const pathAt = (span: Span) => files.find(({ source }) => source.name === nameAt(span))?.path;
  const otherFile = (span: Span) => (nameAt(span) === ownName ? undefined : pathAt(span));
  const findWord = (word: string | undefined): Span | undefined => {
    const found = [...text.matchAll(/\\\*.*|\(\*[\s\S]*?\*\)|\w+/g)].find(([each]) => each === word);
    return found && { start: own.start + found.index, end: own.start + found.index + found[0].length };
  };
  return {
    start,
    otherFile,
    mention: (path, claim) => findWord(claim) ?? findWord(basename(path, ".tla")),
    ofStep: (step) => actionsOf(model).find(({ name }) => name === step.name)?.span,
    locate: (span) => locationOf(table, pathAt(span) === undefined ? start : span, uri, otherFile(span)),
  };
}

/** A range ends on its first line: an editor would underline a whole process otherwise. */
function locationOf(table: Source, inTable: Span, uri: string, path: string | undefined): Location {
  const { source, span } = table.locate(inTable);
  const line = source.lineOf(span.start);
  const end = Math.min(span.end, source.lineStart(line) + source.line(line).length);
  return { uri: path === undefined ? uri : resolveUri(uri, path), range: rangeOf(source, { start: span.start, end }) };
}
