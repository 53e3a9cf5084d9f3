import { describeWholeModel } from "../../src/core/base/whole-steps.js";
import { joinWords } from "../../src/core/report/phrases.js";
import { NotChecked } from "../page/files/left-out.jsx";
import { SpecErrors } from "../page/result/spec-errors.jsx";
import type { Session } from "../page/session/session.js";
import { ProofLink } from "../page/site-links.jsx";
import { Prose } from "../page/widgets/prose.jsx";
import { chooseProof } from "./choices.js";
import type { IsLemma } from "./false-rows.js";
import { type Headline, headlineOf } from "./headline.js";
import { describeFailure, type ProofJob } from "./proof-job.js";

interface VerdictProps {
  readonly session: Session;
  readonly job: ProofJob;
  readonly isLemma: IsLemma;
}

const TITLES = { stopped: "Stopped", "no solver": "No proof without Z3", crashed: "The proof has no result" } as const;

export function ProofVerdict({ session, job, isLemma }: VerdictProps) {
  const [table, failure] = [job.table.value, job.failure.value];
  const size = job.preferred.length === 0 ? undefined : joinWords(job.preferred);
  const link = <ProofLink session={session} text="Open the finished proof" />;
  const whole = job.invariants.value?.whole;
  if (whole !== undefined)
    return (
      <div class="verdict" role="status">
        <strong>A proof takes each step as a whole</strong>
        <p>
          This model splits steps into reads and writes. The model <code>{whole.name}</code> {describeWholeModel(whole)}
          .{" "}
          <button type="button" onClick={() => session.configure({ model: whole.name })}>
            Prove the model {whole.name}
          </button>
        </p>
        {link}
      </div>
    );
  if (failure?.kind === "refused")
    return (
      <div class="verdict warn" role="status">
        <strong>
          {job.invariants.value?.errors.length ? "The spec has errors" : "The prover cannot take this spec"}
        </strong>
        <SpecErrors session={session} errors={failure.errors} />
        {link}
      </div>
    );
  const { tone, title, text }: Headline =
    (table && headlineOf(table, isLemma)) ??
    (failure ? { tone: "warn", title: TITLES[failure.kind], text: describeFailure(failure) } : progressOf(job));
  const hasProof = table?.status === "proved" && tone !== "expected";
  const leftOut = session.edits.leftOutOf(job.spec);
  return (
    <div class={`verdict ${tone === "good" && leftOut.length > 0 ? "warn" : tone}`} role="status">
      <strong>
        <Prose text={title} />
        {table && <NotChecked files={leftOut} />}
      </strong>
      <p aria-hidden={tone === "running"}>
        <Prose text={text} />
        {job.isSettling.value && " Deciding whether the rows are true …"}
        {hasProof && size !== undefined && job.every.length === 0 && (
          <>
            {" "}
            <button type="button" class="link" onClick={() => chooseProof({ every: job.preferred })}>
              Try every {size}
            </button>
          </>
        )}
        {hasProof && session.spec.value.lab !== undefined && " Check gives you the grade."}
      </p>
      {!hasProof && link}
    </div>
  );
}

function progressOf({ download: { value: download }, activity }: ProofJob): Headline {
  if (download === undefined) return { tone: "running", title: "Proving …", text: activity.value ?? "" };
  const [loaded, total] = [download.loaded, download.total].map((bytes) => bytes && (bytes / 1e6).toFixed(1));
  return { tone: "running", title: "Loading the solver Z3 …", text: `${loaded}${total ? ` of ${total}` : ""} MB` };
}
