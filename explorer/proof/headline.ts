import type { Decided } from "../../src/check/decide/decision.js";
import { formatRemarkSentence } from "../../src/check/report/remarks/format.js";
import { LEVELS, levelOf } from "../../src/check/report/remarks/levels.js";
import { MAY_BE_EMPTY } from "../../src/check/report/remarks/of-proofs.js";
import { remarksOf } from "../../src/check/report/remarks/remarks.js";
import { joinWords, pluralize } from "../../src/core/report/phrases.js";
import { inLanguage } from "../../src/core/report/values.js";
import { explainNoInitialState } from "../../src/tools/prove/report/initial-states.js";
import { listBasis } from "../../src/tools/prove/report/scope.js";
import { formatScope, formatSize } from "../../src/tools/prove/report/verdicts.js";
import {
  claimRowsOf,
  isArgued,
  type ProofTable,
  provedClaimsOf,
  type TableRow,
} from "../../src/tools/prove/table/result.js";
import { claimOf, listFairness, sentenceOf, titleOf } from "./argument-text.js";
import { falseRowOf, type IsLemma } from "./false-rows.js";

export interface Headline {
  readonly tone: "good" | "weak" | "bad" | "warn" | "running" | "expected";
  readonly title: string;
  /** Has code in backquotes. */
  readonly text: string;
}

const MAX_NAMES = 4;

/** Returns what the table is about. A check decides that, if an algorithm and its translation differ. */
export function subjectOf({ pluscal = [] }: ProofTable): string {
  const written = pluscal.find(({ checked }) => checked === "file");
  return written === undefined ? "algorithm" : written.translation === "missing" ? "TLA+" : "translation";
}

/** Returns undefined while the table has no verdict. */
export function headlineOf(table: Decided<ProofTable>, isLemma: IsLemma): Headline | undefined {
  const headline = verdictOf(table, isLemma);
  const versions = (table.pluscal ?? []).flatMap(({ checked, translation, file, verdicts }) => {
    if (table.status === "proved" && verdicts)
      return `The algorithm in ${file} and its translation differ, and both are proved.`;
    if (checked === "file") return `The table is about the TLA+ in ${file}, which may differ from its algorithm.`;
    return translation === "missing" ? [] : `The table is about the algorithm in ${file}, not its translation.`;
  });
  return headline && { ...headline, text: [headline.text, ...versions].join(" ") };
}

function verdictOf(table: ProofTable, isLemma: IsLemma): Headline | undefined {
  const wrong = falseRowOf(table, isLemma);
  if (wrong !== undefined) return falseHeadline(table, wrong, isLemma);
  if (table.status === "working") return undefined;
  const { smallSearch, boundedChannels } = table;
  const remarks = inLanguage(table.basis && "tla", () =>
    remarksOf({ claims: provedClaimsOf(table), smallSearch, remarks: table.remarks, boundedChannels }),
  );
  const caveats = remarks.flatMap((each) => [formatRemarkSentence(each), each.repair?.advice ?? []].flat());
  const isQualified = remarks.some((each) => LEVELS[levelOf(each)].qualifies);
  if (table.status === "not-inductive") {
    const weak = argumentHeadline(table) ?? weakHeadline(table);
    return caveats.length === 0 ? weak : { ...weak, tone: "warn", text: [weak.text, ...caveats].join(" ") };
  }
  const { noInitialState } = table;
  if (noInitialState !== undefined) {
    const sentences = inLanguage(table.basis && "tla", () => explainNoInitialState(noInitialState));
    return { tone: "warn", title: "Undecided", text: sentences.join(" ") };
  }
  const unargued = table.rows.find((row) => isArgued(row) && (row.draft || row.cells[0]?.refusal));
  if (unargued !== undefined) {
    const reason = sentenceOf(unargued.cells[0]?.reason ?? "");
    const title = `${unargued.name} needs ${unargued.draft ? "an" : "another"} argument`;
    return { tone: "warn", title, text: `${reason} The property may be true or false.` };
  }
  if (table.status !== "proved") {
    const text = `There is neither a proof nor a counterexample${table.reason ? `: ${table.reason}` : ""}.`;
    return { tone: "warn", title: "Undecided", text };
  }
  const argued = table.rows.filter(isArgued);
  const names = [...new Set([...argued, ...claimRowsOf(table)])].map(titleOf);
  if (names.length === 0)
    return {
      tone: "expected",
      title: "No invariant to prove",
      text: "Type what must always be true in the field below.",
    };
  const { basis } = table;
  // `--pluscal` can choose one version.
  const isPartial = table.pluscal?.some(
    ({ checked, translation, verdicts }) => !verdicts && (checked === "file" || translation === "different"),
  );
  const proved = isPartial ? `Only the ${subjectOf(table)} is proved` : "Proved";
  const where = basis ? `in every behaviour of ${basis.specification}` : "for ever";
  const reason =
    argued.length === 0
      ? `All rows are true initially, and every step preserves them. So they are true ${where}.`
      : ["All invariants and lines hold.", ...argued.flatMap(listFairness)].join(" ");
  return {
    tone: isPartial || isQualified ? "warn" : "good",
    title: `${proved}${formatScope(table)}: ${listNames(names)}`,
    text: [reason, ...caveats, ...(table.mayBeEmpty ? [MAY_BE_EMPTY] : []), ...(basis ? listBasis(basis) : [])].join(
      " ",
    ),
  };
}

function falseHeadline(table: ProofTable, row: TableRow, isLemma: IsLemma): Headline {
  const [size, subject] = [formatSize(table, row.violation ?? {}), subjectOf(table)];
  if (isLemma(row.name) && !row.isExpectedToFail) {
    const written = claimRowsOf(table).map(titleOf);
    const claims = written.filter((name) => !isLemma(name));
    const hasRequirement = claims.length > 0 || table.leftOut?.some((name) => !isLemma(name));
    const sentences = [
      `A real run breaks it${size}.`,
      ...(claims.length === 0 ? [] : [`That does not refute ${listNames(claims)}.`]),
      `If this run must not happen, the ${subject} has a bug.`,
      ...(hasRequirement ? ["Otherwise, correct the lemma."] : []),
    ];
    const title = `Your ${hasRequirement ? "lemma" : "invariant"} is false: ${row.name}`;
    return { tone: hasRequirement ? "warn" : "bad", title, text: sentences.join(" ") };
  }
  const fact = row.kind === "deadlock" ? "has a deadlock" : `violates ${row.name}`;
  const [run, remedy] = row.kind === "property" ? ["fair", "argument"] : ["real", "lemma"];
  const expected = row.isExpectedToFail ? " The model expects this." : "";
  return {
    tone: "bad",
    title: row.kind === "errors" ? `The ${subject} runs into an error` : `False: the ${subject} ${fact}`,
    text: `A ${run} run shows it${size}. No ${remedy} can help.${expected}`,
  };
}

/** Returns undefined unless a line is broken. A weak invariant comes before a line that no known run breaks. */
function argumentHeadline(table: ProofTable): Headline | undefined {
  const refuted = table.rows.find(({ refutation }) => refutation);
  const gaps = table.rows.flatMap((row) => row.cells.filter(({ status }) => status === "broken").map(() => row));
  const claim = claimOf(table, (refuted ?? gaps[0])?.line);
  if (claim === undefined) return undefined;
  const name = titleOf(claim);
  const argument = claim.kind === "deadlock" ? "The argument against deadlock" : `The argument for ${name}`;
  if (refuted?.refutation) {
    const run = `A real run breaks \`${refuted.formula}\`${formatSize(table, refuted.refutation)}.`;
    return { tone: "warn", title: `${argument} is wrong`, text: `${run} The claim itself may still be true.` };
  }
  const own = gaps.filter(({ line }) => line?.claim === claim.name);
  return {
    tone: "weak",
    title: `${argument} has ${pluralize(own.length, "gap")}`,
    text: "No run was found that breaks a line. The invariants may be too weak.",
  };
}

/** "True" needs a complete search for every row, and names the sizes of those searches. */
function weakHeadline(table: ProofTable): Headline {
  const rows = table.rows.filter((row) => !isArgued(row) && !row.line);
  const row = rows.length === table.rows.length ? "row" : "invariant";
  const sizesOf = ({ searches = [] }: TableRow): readonly string[] =>
    (table.provedAt ?? searches.filter(({ isComplete }) => isComplete).map(({ at }) => at)).map((at = {}) =>
      Object.entries(at)
        .map((entry) => entry.join(" = "))
        .join(", "),
    );
  const [first = [], ...others] = rows.map(sizesOf);
  const sizes = first.filter((size) => others.every((each) => each.includes(size)));
  const broken = rows.flatMap(({ cells }) => cells.filter(({ status }) => status === "broken"));
  const cells = table.rows.flatMap((each) => each.cells);
  const gaps = pluralize(cells.filter(({ status }) => status === "broken").length, "gap");
  if (sizes.length > 0 && broken.every(({ firstState }) => firstState === "unreachable")) {
    const where = sizes[0] === "" ? "" : ` for ${listSizes(sizes)}`;
    const scope = where ? " at these values; others are not known" : formatScope(table);
    return {
      tone: "weak",
      title: `${row === "row" ? "True" : "The invariants are true"}${where}, but not inductive`,
      text: `The ${subjectOf(table)} satisfies every ${row}${scope}. The proof has ${gaps}.`,
    };
  }
  const states = Math.min(...rows.map(({ searches = [] }) => searches.reduce((sum, each) => sum + each.states, 0)));
  const search = states === 0 ? "" : `Every ${row} is true in the ${pluralize(states, "reachable state")} searched. `;
  return {
    tone: "weak",
    title: "Not inductive, but no bug was found",
    text: `${search}The proof has ${gaps}.`,
  };
}

/** Returns "N = 2, 3 and 4", or only the last size if several constants vary. */
function listSizes(sizes: readonly string[]): string {
  const shown = sizes[0]?.includes(",") ? sizes.slice(-1) : sizes;
  return joinWords(shown.map((size, at) => (at === 0 ? size : size.replace(/^.* = /, ""))));
}

export function listNames(names: readonly string[]): string {
  const shown = MAX_NAMES - 1;
  return joinWords(names.length > MAX_NAMES ? [...names.slice(0, shown), `${names.length - shown} more`] : names);
}
