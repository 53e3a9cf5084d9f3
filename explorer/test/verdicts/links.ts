import { expect } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { otherFiles } from "../../../src/core/language/syntax/spec-graph.js";
import { projectFiles } from "../../../test/support/files.js";
import { compileSpec, readerFor, textOf } from "../../../test/support/models.js";
import { render } from "../../../website/manual/markdown.js";
import { ALGORITHMS } from "../../algorithms.js";
import { parsePath } from "../../page/session/link.js";
import { checkSpec } from "../../worker/check.js";

/*
 * A link to a failing model must show the failure that its words announce. links.tsv states that failure for each
 * page, words and target. Write a new row from the sentence around the link, and not from the result. The button of a
 * console block needs no row if the block names the failure.
 */

interface Link {
  readonly page: string;
  readonly words: string;
  readonly target: string;
  /** The text of the console block whose button this is. */
  readonly output?: string | undefined;
}

const FRONT_PAGE = "explorer/index.html";
/** Matches a link to a bundled spec, and the code below it, if it is the button of a block. */
const LINK = /explorer\.html#((?:specs|examples)\/[^"]+)"[^>]*>(.*?)<\/a>(?:<\/div><pre[^>]*>(.*?)<\/pre>)?/gs;

/** Opens all links into this folder, and compares their failures with the stated ones. */
export async function expectStatedFailures(folder: "examples" | "specs"): Promise<void> {
  const isInFolder = (target = ""): boolean => target.startsWith(`${folder}/`);
  const links = allLinks().filter(({ target }) => isInFolder(target));
  const failures = new Map<string, Promise<string | undefined>>();
  const shown = new Set<string>();
  for (const { page, words, target, output } of links) {
    const failure = await failures.getOrInsertComputed(target, () => firstFailureOf(target));
    if (failure !== undefined && !output?.includes(failure)) shown.add([page, words, target, failure].join("\t"));
  }
  const rows = textOf("explorer/test/verdicts/links.tsv").split(/\r?\n/);
  const stated = rows.filter((row) => isInFolder(row.split("\t")[2]));
  expect(stated.length).toBeGreaterThan(20);
  expect([...shown].sort(), "the rows of links.tsv").toEqual(stated.sort());
}

export function allLinks(): Link[] {
  const pages = projectFiles().filter((path) => /^(README|specs\/README|docs\/.*)\.md$/.test(path));
  const linking = pages.filter((page) => /(specs|examples)\//.test(textOf(page)));
  const cards = ALGORITHMS.map(({ title, spec, failing }) => ({
    page: FRONT_PAGE,
    words: title,
    target: `${spec}?model=${failing}`,
  }));
  const ofManual = linking.flatMap((page) => linksIn(page, render(page).html));
  return [...linksIn(FRONT_PAGE, textOf(FRONT_PAGE)), ...cards, ...ofManual];
}

function linksIn(page: string, html: string): Link[] {
  return [...html.matchAll(LINK)].map(([, target = "", words = "", code = ""]) => ({
    page,
    words: plainText(words),
    target: plainText(target),
    output: plainText(code).startsWith("$") ? plainText(code) : undefined,
  }));
}

function plainText(html: string): string {
  return html.replace(/<[^>]*>/g, "").replaceAll("&amp;", "&");
}

/** Returns the name of the failure that the explorer shows first; undefined if it shows none. */
async function firstFailureOf(target: string): Promise<string | undefined> {
  const { file, model, run, proof } = parsePath(target);
  // test/specs/lessons.slow.test.ts follows the links to proofs.
  // A link to a run shows that run, and no failure.
  if (proof !== undefined || run !== undefined || isExpectedToHold(file, model)) return undefined;
  const text = textOf(file);
  const others = otherFiles({ name: file, text }, { read: readerFor(file) });
  const files = Object.fromEntries(others.map((other) => [other.name, other.text ?? ""]));
  const spec = { file, text, model, files, constants: {} };
  const report = await checkSpec({ spec }, { signal: new AbortController().signal, progress: () => undefined });
  if (report.errors !== undefined) throw new Error(`${target} does not compile`);
  const failing = report.outcomes.filter(({ status }) => status === "fails");
  return (failing.find(({ trace }) => trace !== undefined) ?? failing[0])?.name;
}

/** `everystep test` confirms that such a model holds. */
function isExpectedToHold(file: string, model: string | undefined): boolean {
  const { chosen } = present(compileSpec(file, model).model);
  return chosen?.expectations.every(({ kind }) => kind !== "fails" && kind !== "deadlock") ?? false;
}
