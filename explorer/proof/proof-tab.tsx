import { useEffect, useMemo, useState } from "preact/hooks";
import { pluralize } from "../../src/core/report/phrases.js";
import { groupCalls } from "../../src/tools/prove/table/group-calls.js";
import { claimRowsOf, type ProofTable } from "../../src/tools/prove/table/result.js";
import { isCalm } from "../page/layout.js";
import { labOf } from "../page/session/lab.js";
import type { Session } from "../page/session/session.js";
import { Prose } from "../page/widgets/prose.jsx";
import type { SpecInput } from "../types.js";
import { titleOf } from "./argument-text.js";
import { CalmFoot, hasEvidence } from "./calm-proof.jsx";
import { CellDetail } from "./cell-detail.jsx";
import { chooseProof, markedStep, proofChoices, request, toggled } from "./choices.js";
import { falseRowOf, firstFailure, type IsLemma, type Place } from "./false-rows.js";
import { LemmaDraft } from "./lemma-draft.js";
import { LemmaField } from "./lemma-field.jsx";
import { ProofGrid } from "./proof-grid.jsx";
import { ProofJob } from "./proof-job.js";
import { ProofVerdict } from "./proof-verdict.jsx";
import "./proof.css";

/** The pause in typing after which the table follows. */
const EDIT_DELAY_MS = 250;

/* These outlast a visit to another tab. */
let lastJob: { readonly key: string; readonly job: ProofJob } | undefined;
let lastDraft: { readonly opened: SpecInput | undefined; readonly draft: LemmaDraft } | undefined;

export function ProofTab({ session }: { readonly session: Session }) {
  const { file } = session.spec.value;
  const opened = session.edits.origin.value?.original;
  if (lastDraft === undefined || lastDraft.opened !== opened) lastDraft = { opened, draft: new LemmaDraft(session) };
  return <Proof key={file} session={session} draft={lastDraft.draft} />;
}

function Proof({ session, draft }: { readonly session: Session; readonly draft: LemmaDraft }) {
  const job = useJob(session);
  const { spec } = job;
  const [byCall, task, failure] = [job.table.value, job.task.value, job.failure.value];
  const [expanded, setExpanded] = useState<readonly string[]>([]);
  const table = useMemo(() => byCall && groupCalls(byCall, expanded), [byCall, expanded]);
  const [invariants, earlier] = [useLatest(job.invariants.value), useLatest(table)];
  const grid = table ?? (failure === undefined ? earlier && withoutAnswers(earlier) : undefined);
  const writtenAs = (name: string) => invariants?.written.find((each) => each.name === name);
  const isLemma: IsLemma = (name) => writtenAs(name)?.isLemma === true;
  const [chosen, setChosen] = useState<Place & { readonly job: ProofJob }>();
  const calm = isCalm.value;
  const failing = table && firstFailure(table, isLemma);
  // The calm view begins with the whole table, and has no room for a counterexample beside that.
  const place = chosen?.job === job ? chosen : calm ? undefined : failing;
  const isFolded = calm && hasEvidence(table, place);
  const [row, column] = [place && table?.rows[place.row], place && table?.columns[place.column]];
  const span = column?.span ?? (row?.line?.kind === "end" ? undefined : row?.line && row.span);
  useEffect(() => {
    markedStep.value = span && { text: spec.text, span };
    return () => (markedStep.value = undefined);
  }, [spec.text, span?.start]);
  const hasNoClaim = table?.status === "proved" && claimRowsOf(table).length === 0;
  useEffect(() => {
    // The verdict then points to the field for a lemma.
    if (hasNoClaim) isCalm.value = false;
  }, [hasNoClaim, calm]);
  const isLab = labOf(spec) !== undefined;
  const maySearch = task === undefined && (table?.status === "not-inductive" || table?.status === "undecided");
  const findProof = (): void => {
    setChosen(undefined);
    void job.findProof();
  };
  const toggleCalls = (label: string): void => {
    setChosen(undefined);
    setExpanded(toggled(expanded, label));
  };
  const control =
    task !== undefined ? (
      <button type="button" onClick={() => job.stop()}>
        Stop
      </button>
    ) : failure !== undefined && failure.kind !== "refused" ? (
      <button type="button" onClick={() => job.makeTable()}>
        Try again
      </button>
    ) : undefined;
  return (
    <div class="proof">
      <h2 class="hidden">Proof</h2>
      <ProofVerdict session={session} job={job} isLemma={isLemma} />
      {!calm && (
        <div class="proof-bar">
          <Choices job={job} table={earlier} />
          {control ??
            (!isLab && (
              <button type="button" disabled={!maySearch} onClick={findProof} title="Let the prover search all lemmas">
                Find a proof
              </button>
            ))}
        </div>
      )}
      <div class="proof-body">
        {grid && (
          <ProofGrid
            table={grid}
            selected={place}
            isWorking={task === "table"}
            isFolded={isFolded}
            wordsOf={({ kind, name }) => (calm && kind === "written" ? writtenAs(name)?.doc : undefined)}
            mayEdit={(each) => !calm && writtenAs(each.name) !== undefined && (!isLab || isLemma(each.name))}
            mayRemove={({ name, violation }) => !writtenAs(name)?.isAnswer && (isLemma(name) || !violation)}
            onSelect={(to) => setChosen({ ...to, job })}
            onLeaveOut={(name) => chooseProof({ without: toggled(job.without, name) })}
            onToggleCalls={toggleCalls}
            onEdit={(name) => draft.start(name, writtenAs(name)?.formula)}
            onRemove={(name) => draft.apply([undefined], name)}
          />
        )}
        {table && (
          <CellDetail
            session={session}
            spec={spec}
            table={table}
            place={place}
            wrong={falseRowOf(table, isLemma)}
            onSelect={(to) => setChosen({ ...to, job })}
            onAddBlock={(each) => draft.addBlock(each.name, each.draft ?? "")}
            written={invariants?.written ?? []}
            hasHint={job.hint.value !== undefined}
          />
        )}
      </div>
      {calm && (
        <CalmFoot
          {...{ table, failing, isFolded }}
          hasLegend={place === undefined}
          without={job.without}
          onSelect={(to) => setChosen(to && { ...to, job })}
        >
          {control}
        </CalmFoot>
      )}
      <div class="proof-foot" hidden={calm || failure?.kind === "no solver"}>
        <div aria-live="polite">
          <Offers job={job} draft={draft} />
        </div>
        <LemmaField draft={draft} examples={invariants?.examples ?? []} words={invariants?.words ?? []}>
          {!isLab && (
            <button
              type="button"
              disabled={!maySearch}
              title="Let the prover offer one lemma"
              onClick={() => job.findHint(row && column && { row: row.name, column: column.name })}
            >
              Hint
            </button>
          )}
        </LemmaField>
      </div>
    </div>
  );
}

/** The constants that vary, and the rows that are left out. */
function Choices({ job, table }: { readonly job: ProofJob; readonly table: ProofTable | undefined }) {
  const { leftOut = [], untried = [] } = table ?? {};
  const { every, without } = job;
  return (
    <>
      {useLatest(job.variable.value)?.map((name) => (
        <label key={name}>
          <input
            type="checkbox"
            checked={every.includes(name)}
            onChange={() => chooseProof({ every: toggled(every, name) })}
          />{" "}
          for every {name}
        </label>
      ))}
      {leftOut.length > 0 && <span class="muted">Left out:</span>}
      {leftOut.map((name) => (
        <label key={name} title={without.includes(name) ? "Tick to use it" : "It belongs to another model"}>
          <input
            type="checkbox"
            checked={false}
            disabled={!without.includes(name)}
            aria-label={`Use ${name}`}
            onChange={() => chooseProof({ without: toggled(without, name) })}
          />{" "}
          {name}
        </label>
      ))}
      {untried.length > 0 && <span class="muted">Also prove:</span>}
      {untried.map((each) => (
        <label key={each.name}>
          <input
            type="checkbox"
            checked={false}
            aria-label={`Prove ${titleOf(each)}`}
            onChange={() => request(each.name, without)}
          />{" "}
          {titleOf(each)}
        </label>
      ))}
    </>
  );
}

/** The progress and the results of a search for lemmas. */
function Offers({ job, draft }: { readonly job: ProofJob; readonly draft: LemmaDraft }) {
  const [task, hint, remark] = [job.task.value, job.hint.value, job.remark.value];
  if (task === "hint" || task === "proof")
    return (
      <p class="offer">
        <progress aria-label="Search" /> <b>Looking for a {task} …</b> <span aria-hidden="true">{job.activity}</span>
      </p>
    );
  const found = job.table.value?.rows.filter(({ kind }) => kind === "found") ?? [];
  const lemmas = hint ? [...found, hint] : found;
  const add = async (): Promise<void> => {
    if (!(await draft.apply(lemmas.map(({ formula }) => formula)))) return;
    chooseProof({ without: proofChoices.peek()?.without?.filter((name) => job.without.includes(name)) });
  };
  return (
    <>
      {remark && (
        <p>
          <Prose text={remark} />
        </p>
      )}
      {lemmas.length > 0 && (
        <p class="offer">
          <span>
            <Prose
              text={hint ? `Hint: \`${hint.formula}\`` : `The prover found ${pluralize(found.length, "lemma")}.`}
            />
          </span>
          <button type="button" onClick={add}>
            Add to the spec
          </button>
        </p>
      )}
    </>
  );
}

function useJob({ spec: { value: spec }, workers }: Session): ProofJob {
  const { every = [], without = [], also = [] } = proofChoices.value ?? {};
  const key = JSON.stringify([spec, every, without, also]);
  // The rows of a job can differ from its key, and a choice can then lead back to that key.
  const job = useMemo(() => {
    const isSame = lastJob?.key === key && lastJob.job.without.length === without.length;
    if (lastJob === undefined || !isSame || lastJob.job.failure.peek())
      lastJob = { key, job: new ProofJob(workers, spec, every, without, also) };
    return lastJob.job;
  }, [key, proofChoices.value?.without]);
  useEffect(() => {
    const timer = setTimeout(() => job.task.peek() === "table" && job.makeTable(), EDIT_DELAY_MS);
    return () => {
      clearTimeout(timer);
      job.stop();
    };
  }, [job]);
  return job;
}

/** Returns the last value that was defined. It keeps the screen in place while a new job starts. */
function useLatest<Value>(value: Value | undefined): Value | undefined {
  const [latest] = useState({ value });
  latest.value = value ?? latest.value;
  return latest.value;
}

function withoutAnswers({ columns, rows }: ProofTable): Pick<ProofTable, "columns" | "rows"> {
  const working = { status: "working" } as const;
  const unknown = { violation: undefined, refutation: undefined };
  return { columns, rows: rows.map((row) => ({ ...row, ...unknown, cells: row.cells.map(() => working) })) };
}
