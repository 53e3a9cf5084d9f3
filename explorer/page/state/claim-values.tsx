import type { ClaimView } from "../../worker/describe-state.js";

/** The claims in the state that is shown. Violated invariants come first, with the parts that make them false. */
export function ClaimValues({ claims }: { readonly claims: readonly ClaimView[] }) {
  if (claims.length === 0) return null;
  const isViolated = ({ kind, value }: ClaimView): boolean => kind !== "reachable" && value !== true;
  const ordered = [...claims.filter(isViolated), ...claims.filter((claim) => !isViolated(claim))];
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
              <ClaimParts parts={claim.parts} />
            </details>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** The parts that decide a claim, with their values. */
export function ClaimParts({ parts }: Pick<ClaimView, "parts">) {
  return (
    <dl class="parts">
      {parts.map(({ text, value }) => (
        <div key={text}>
          <dt>{text}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function toneOf({ kind, value }: ClaimView): string {
  if (value === undefined) return "bad";
  if (kind === "reachable") return value ? "good" : "muted";
  return value ? "good" : "bad";
}
