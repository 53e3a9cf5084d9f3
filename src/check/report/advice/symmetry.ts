import type { Line } from "../../../core/base/sources/locate.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { SymmetricType, SymmetryProposal } from "../../../core/contracts/symmetric-types.js";
import { joinWords } from "../../../core/report/phrases.js";
import { selectClaims } from "../../../core/verdict/select-claims.js";
import { languageOf } from "../../../speed/language.js";
import { monitoredModel } from "../../monitor/monitored.js";
import { whyUnreduced } from "../../symmetry-reduction.js";

const MAX_QUOTED_LENGTH = 100;

export function findSymmetricTypes(model: Outline, claims: readonly string[]): readonly SymmetricType[] {
  const language = languageOf(model);
  const explain = (written: Outline) => {
    const trial = monitoredModel(written, claims);
    const selected = selectClaims(trial, claims);
    const engine = language.engine(trial, []);
    const symmetry = engine.symmetry(selected);
    return symmetry ? whyUnreduced(engine, selected, {}, symmetry) : "because it has one value";
  };
  return language.advising?.symmetricTypes(model, { claims, whyUnreduced: explain }) ?? [];
}

export function describeProposals(proposals: readonly SymmetryProposal[]): string {
  const edits = [...new Set(proposals.map(describeEdits))].join(", and ").replaceAll(", and write ", ", and ");
  const caveats = [...new Set(proposals.map(describeCaveats))].join("");
  const gain = proposals.length > 1 ? " That hides no bug." : " That saves states, and hides no bug.";
  const safety = proposals.some(({ loops }) => loops.length > 0) ? "" : gain;
  return `${edits.charAt(0).toUpperCase()}${edits.slice(1)}.${caveats}${safety}`;
}

export function describeObstacle(type: Exclude<SymmetricType, { kind: "proposal" }>): string {
  const subject = `\`${type.subject}\``;
  switch (type.kind) {
    case "unreduced":
      return `As a symmetric type, ${subject} would save no states, ${type.reason}.`;
    case "blocked": {
      const { text, isSilent, hint } = type.obstacle;
      const quoted = text.length > MAX_QUOTED_LENGTH ? `${text.slice(0, MAX_QUOTED_LENGTH)}…` : text;
      const line = `${formatLines([type.obstacle])}${isSilent ? ", whose meaning could change" : ""}`;
      const remedy =
        hint === undefined
          ? "Change that only if the real system treats all these values alike."
          : `Hint: ${hint}. That splits a step, and so adds behaviours.`;
      return `${subject} cannot be symmetric because of ${line}: \`${quoted}\`. ${remedy}`;
    }
  }
}

function describeEdits({ name, declaration, replaced, values, repeats }: SymmetryProposal): string {
  const places = replaced.map((each) =>
    each.lastLine === each.line ? formatLines([each]) : `lines ${each.line} to ${each.lastLine}${ofFile(each.file)}`,
  );
  const declare = places.length === 0 ? `add \`${declaration}\`` : `write \`${declaration}\` in ${joinWords(places)}`;
  if (repeats.length === 0) return declare;
  return `${declare}, and replace \`${values}\` by \`${name}\` in ${formatLines(repeats)}`;
}

function describeCaveats({ replaced, loops, incidental }: SymmetryProposal): string {
  const sentences = [
    loops.length > 0 &&
      ` The \`for\` in ${formatLines(loops)} then runs in every order. ` +
        "That adds behaviours, so verdicts can change if the design relies on ascending order. " +
        "If several processes run such a loop, it can add more states than symmetry saves.",
    incidental.length > 0 && ` Also change or remove ${formatLines(incidental)}, which this check does not need.`,
    replaced.some(({ file }) => file !== undefined) && " Other specs that use these files were not tried.",
  ];
  return sentences.filter(Boolean).join("");
}

/** `lines 3 and 7 and line 2 of ids.steps` */
export function formatLines(lines: readonly Line[]): string {
  const groups = [...new Set(lines.map(({ file }) => file))].map((file) => {
    const own = new Set(lines.flatMap((each) => (each.file === file ? each.line : [])));
    const numbers = [...own].sort((one, other) => one - other).map(String);
    return `${own.size === 1 ? "line" : "lines"} ${joinWords(numbers)}${ofFile(file)}`;
  });
  return joinWords(groups);
}

function ofFile(file: string | undefined): string {
  return file === undefined ? "" : ` of ${file}`;
}
