import { isSameDatum } from "../../../src/core/report/plain-data.js";
import type { SpecInput } from "../../types.js";
import type { Session } from "../session/session.js";
import { useReply } from "../widgets/use-reply.js";

/** Lets the user choose among several initial states. */
export function InitialStates({ session, spec }: { readonly session: Session; readonly spec: SpecInput }) {
  const list = useReply(() => session.workers.stepper.call("listInitialStates", spec), [spec])?.value;
  if (list === undefined || list.states.length < 2) return null;
  const { states, isComplete } = list;
  const at = states.findIndex(({ state }) => isSameDatum(state.values, session.path.value[0]?.values));
  return (
    <label class="initial">
      Initial state
      <select
        value={at}
        onChange={({ currentTarget }) => {
          const start = states[Number(currentTarget.value)]?.state;
          if (start !== undefined) void session.show({ start, steps: [] });
        }}
      >
        {at < 0 && <option value={-1}>–</option>}
        {states.map(({ label }, index) => (
          <option key={label} value={index}>
            {label}
          </option>
        ))}
        {!isComplete && <option disabled>Only the first {states.length} are listed</option>}
      </select>
    </label>
  );
}
