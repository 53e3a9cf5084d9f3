import type { SpecInput } from "../../types.js";
import type { SpecError } from "../../worker/spec-error.js";
import { pastedSpec } from "../files/pasted-spec.js";
import { isEmbedded } from "../session/embedded.js";
import { openPasted } from "../session/navigation.js";
import type { Session } from "../session/session.js";
import { Proposal } from "./advice.jsx";
import { SpecErrors } from "./spec-errors.jsx";
import { useLatest } from "./use-latest.js";

interface Props {
  readonly session: Session;
  /** The spec that was checked. */
  readonly spec: SpecInput;
  readonly errors: readonly SpecError[];
}

/** The result of a spec that does not compile. The list follows the text while the user edits it. */
export function ErrorResult({ session, spec, errors: checked }: Props) {
  const isStale = session.isStale.value;
  const { service } = session.workers;
  const latest = useLatest(session, spec, (edited) => (isStale ? service.call("listErrors", edited) : undefined));
  const errors = isStale && latest ? latest.value : checked;
  if (isStale && errors.length === 0)
    return (
      <div class="verdict concealed">
        <strong role="status">No errors are left</strong>
        <button type="button" onClick={() => session.check()} title="Ctrl+Enter">
          Check again
        </button>
      </div>
    );
  const count = errors.filter(({ code }) => !code?.startsWith("W")).length;
  const other = isEmbedded || isStale ? undefined : pastedSpec(spec, spec.text, true);
  const { model, constants } = session.spec.value;
  return (
    <div class="verdict bad">
      <strong role="status">{count === 1 ? "The spec has an error" : `The spec has ${count} errors`}</strong>
      <SpecErrors session={session} errors={errors} />
      <Proposal session={session} spec={spec} />
      {other && (
        <button type="button" onClick={() => openPasted(session, other)}>
          Check it as {other.file}
        </button>
      )}
      {errors.some(({ line }) => line === undefined) && (model !== undefined || Object.keys(constants).length > 0) && (
        <button type="button" onClick={() => session.configure({ model: undefined, constants: {} })}>
          Use the default model
        </button>
      )}
    </div>
  );
}
