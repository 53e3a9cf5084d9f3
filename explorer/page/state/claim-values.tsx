import type { ClaimView } from "../../worker/describe-state.js";
import { hasDetails } from "../layout.js";

/** The invariants that the state violates, with the parts that make them false. The details add the other claims. */
export function ClaimValues({ claims }: { readonly claims: readonly ClaimView[] }) {
  const isViolated = ({ kind, value }: ClaimView): boolean => kind !== "reachable" && value !== true;
  const ordered = [...claims.filter(isViolated), ...claims.filter((claim) => hasDetails.value && !isViolated(claim))];
  if (ordered.length === 0) return null;
  return (
    <div class="claims">
      <h3>Claims in this state</h3>
      <ul>
        {ordered.map((claim) => (
          <li key={claim.name}>
            <details open={isViolated(claim)} class={isViolated(claim) ? "violated" : ""}>
              <summary>
                <span class="name">{claim.name}</span> is{" "}
                <strong class={toneOf(claim)}>
                  {claim.value === undefined ? "without a value" : String(claim.value)}
                </strong>
                {claim.witnesses && <> for {claim.witnesses}</>}
              </summary>
              {claim.error && <p class="error">{claim.error}</p>}
              <dl>
                {claim.parts.map(({ text, value }) => (
                  <div key={text}>
                    <dt>{text}</dt>
                    <dd>{value}</dd>
                  </div>
                ))}
              </dl>
            </details>
          </li>
        ))}
      </ul>
    </div>
  );
}

function toneOf({ kind, value }: ClaimView): string {
  if (value === undefined) return "bad";
  if (kind === "reachable") return value ? "good" : "muted";
  return value ? "good" : "bad";
}
