import { joinTestRemarks, listTestRemarks, type TestRemark } from "../../check/report/remarks/of-tests.js";
import { emptiedClaimOf } from "../../core/contracts/finding.js";
import type { Outline } from "../../core/contracts/outline.js";
import { type Remark, withoutRemarks } from "../../core/contracts/remark.js";
import { formatTimeScope } from "../../core/contracts/remarks/time-scope.js";
import { inLanguage } from "../../core/report/values.js";
import { SpecError } from "../../node/check-file.js";
import type { FileCompilation } from "../../node/compile-file.js";
import type { SerialProofOptions } from "../../node/prove-in-thread.js";
import { proveVersions } from "../../node/prove-versions.js";
import { describeSearch, describeVerdict, listRanges, NO_ERRORS } from "../../tools/prove/report/verdicts.js";
import type { ProofResult } from "../../tools/prove/result.js";
import { withLessOptimising } from "../supervisor/optimiser.js";
import { formatProveCommand, groupProofs, type ProofGroup } from "./proof-groups.js";

/** The default time limit of a model's proofs. A busy machine must not make a test fail. */
const TEST_SECONDS = 900;

export interface TestedProofs {
  proved: number;
  readonly ranges: string[];
  readonly unconfirmed: string[];
  remarks: readonly TestRemark[];
  /** Unmet expectations, and the commands that show them. */
  readonly failures: string[];
  readonly seconds: number;
}

type Limits = Pick<SerialProofOptions, "seconds" | "signal" | "mayKeepThread">;

/** Tests the `proved` expectations of a model. The time limit applies to each group. */
export async function testProofs(
  model: Outline,
  { seconds = TEST_SECONDS, ...limits }: Limits,
  compiled: FileCompilation<Outline>,
): Promise<TestedProofs> {
  const start = performance.now();
  const tested: TestedProofs = { proved: 0, ranges: [], remarks: [], unconfirmed: [], failures: [], seconds: 0 };
  for (const group of groupProofs(model)) {
    const unmet = await listUnmet({ ...compiled, model }, group, { seconds, ...limits }, tested);
    tested.proved += group.claims.length - unmet.length;
    if (unmet.length > 0)
      tested.failures.push(
        `${unmet.join("\n")}\nSee: ${formatProveCommand(model, group, compiled.input?.config.name)}`,
      );
  }
  return { ...tested, unconfirmed: [...new Set(tested.unconfirmed)], seconds: (performance.now() - start) / 1000 };
}

/** Returns a sentence for each claim that is not proved. Adds to `ranges`, `unconfirmed` and `remarks`. */
async function listUnmet(
  versions: FileCompilation<Outline>,
  { claims, every }: ProofGroup,
  limits: Limits,
  tested: TestedProofs,
): Promise<string[]> {
  const { ranges, unconfirmed } = tested;
  const scope = every.length === 0 ? "" : ` for every ${every.join(", ")}`;
  const unmet = (claim: string, outcome: string): string => `expected \`proved ${claim}${scope}\`, but ${outcome}`;
  try {
    const proved = await withLessOptimising(() => proveVersions(versions, { claims, every, ...limits }));
    const [{ result }, { source }] = [proved, proved.compilation];
    const doubt = result.errors.mayBeEmpty ? " (not shown to have initial states)" : "";
    ranges.push(...listRanges(result).map((range) => `${claims.join(", ")} for ${range}${doubt}`));
    const time = formatTimeScope(result);
    if (time) ranges.push(time);
    const searched = result.claims.filter(({ method }) => method === "search");
    const states = searched[0]?.states;
    if (states !== undefined) ranges.push(`${searched.map(({ name }) => name).join(", ")} ${describeSearch(states)}`);
    const remarks = listTestRemarks(withoutSearched(result, versions.model), source, versions.diagnostics);
    tested.remarks = joinTestRemarks(tested.remarks, remarks);
    unconfirmed.push(...[...result.claims, result.errors].flatMap((each) => each.unconfirmed ?? []));
    return claims.flatMap((claim) => {
      const own = result.claims.find(({ name }) => name === claim) ?? { status: "undecided" };
      const [subject, verdict] = own.status === "proved" ? [`"${NO_ERRORS}"`, result.errors] : ["it", own];
      if (verdict.status === "proved") return [];
      const outcome = inLanguage(result.language, () => describeVerdict(verdict, result));
      return [unmet(claim, `${subject} ${verdict.status === "fails" ? "" : "is "}${outcome}`)];
    });
  } catch (error) {
    if (!(error instanceof SpecError)) throw error;
    return claims.map((claim, at) => unmet(claim, `the proof is refused${at === 0 ? `\n${error.message}` : ""}`));
  }
}

/** A claim may be empty at the prover's smallest size only. If the model expects `holds`, its own search decides. */
function withoutSearched(result: ProofResult, model: Outline | undefined): ProofResult {
  const { smallSearch } = result;
  if (smallSearch === undefined) return result;
  const searched = model?.chosen?.expectations.flatMap((each) => (each.kind === "holds" ? each.claim : [])) ?? [];
  const isSearched = (each: Remark): boolean => searched.some((name) => name === emptiedClaimOf(each));
  return { ...result, smallSearch: withoutRemarks(smallSearch, isSearched) };
}
