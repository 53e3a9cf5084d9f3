import {
  type CodeAction,
  type CompletionItem,
  createLanguageService,
  type EditorDiagnostic,
  type Hover,
  type LanguageService,
  semanticTokensLegend,
  type TextEdit,
  type TextPosition,
} from "everystep";
import type { SpecInput } from "../types.js";
import { inPageWords } from "./page-words.js";
import { MAX_FIXES } from "./spec-error.js";
import { filesOf } from "./spec-files.js";

/* The language service for the editor. Each call has the whole text. */

let files: Awaited<ReturnType<typeof filesOf>>;
let service: LanguageService;
/** The file name and the other files that `service` was created for. It caches the files that it reads. */
let workspace: string | undefined;

interface PositionRequest {
  readonly spec: SpecInput;
  readonly position: TextPosition;
}

async function open(spec: SpecInput): Promise<string> {
  files = await filesOf(spec);
  const key = JSON.stringify([spec.file, spec.files, spec.sameFiles]);
  if (key !== workspace) service = createLanguageService({ read: (uri) => files.read(uri), identify: files.identify });
  workspace = key;
  service.open(spec.file, spec.text);
  service.chooseModel(spec.file, spec.model);
  return spec.file;
}

export interface Diagnosed {
  readonly diagnostics: readonly EditorDiagnostic[];
  readonly fixes: readonly CodeAction[];
}

/** The editor and the list of errors ask about the same text. */
let latest: { readonly key: string; readonly diagnosed: Diagnosed } | undefined;

export async function diagnose(spec: SpecInput): Promise<Diagnosed> {
  await open(spec);
  const key = JSON.stringify([workspace, spec.text, spec.model]);
  if (latest?.key === key) return latest.diagnosed;
  const diagnostics = service.diagnostics(spec.file).map((each) => ({ ...each, message: inPageWords(each.message) }));
  const end = diagnostics[MAX_FIXES - 1]?.range.start ?? { line: spec.text.split("\n").length, character: 0 };
  const fixes = service.codeActions(spec.file, { start: { line: 0, character: 0 }, end });
  latest = { key, diagnosed: { diagnostics, fixes } };
  return latest.diagnosed;
}

export async function complete({ spec, position }: PositionRequest): Promise<readonly CompletionItem[]> {
  const uri = await open(spec);
  return service.completion(uri, position);
}

export async function hover({ spec, position }: PositionRequest): Promise<Hover | undefined> {
  const uri = await open(spec);
  return service.hover(uri, position);
}

export async function format(spec: SpecInput): Promise<readonly TextEdit[]> {
  const uri = await open(spec);
  return service.formatting(uri);
}

/** A coloured part of a line. Lines count from 0. */
export interface Token {
  readonly line: number;
  readonly start: number;
  readonly end: number;
  readonly type: (typeof semanticTokensLegend.tokenTypes)[number];
}

export async function tokens(spec: SpecInput): Promise<readonly Token[]> {
  const uri = await open(spec);
  const { data } = service.semanticTokens(uri);
  const found: Token[] = [];
  let line = 0;
  let start = 0;
  for (let at = 0; at < data.length; at += 5) {
    const [down = 0, right = 0, length = 0, type = 0] = data.slice(at, at + 4);
    line += down;
    start = down === 0 ? start + right : right;
    found.push({ line, start, end: start + length, type: semanticTokensLegend.tokenTypes[type] ?? "variable" });
  }
  return found;
}
