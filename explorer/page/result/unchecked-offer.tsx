import { configOf, textOf } from "../../spec-texts.js";
import type { Unchecked } from "../../worker/check.js";
import type { Session } from "../session/session.js";

/** Buttons for the claims that the headline names as not checked. That of a TLA+ definition extends the configuration. */
export function UncheckedOffer({
  session,
  claims,
}: {
  readonly session: Session;
  readonly claims: readonly Unchecked[];
}) {
  if (claims.length === 0 || session.isStale.value) return null;
  const spec = session.spec.value;
  const config = configOf(spec);
  const add = (entry: string): Promise<void> => {
    session.edit(config, `${textOf(spec, config).trimEnd()}\n${entry}\n`);
    return session.configure({});
  };
  const declared = claims.filter(({ entry }) => entry === undefined);
  return (
    <div class="unchecked">
      {declared.length > 0 && (
        <button type="button" title="Decides every claim" onClick={() => session.configure({ allClaims: true })}>
          Check {declared.length === 1 ? declared[0]?.name : "them"} too
        </button>
      )}
      {claims.map(
        ({ name, entry }) =>
          entry && (
            <button key={name} type="button" title={`Adds ${entry} to ${config}`} onClick={() => add(entry)}>
              Check {name} too
            </button>
          ),
      )}
    </div>
  );
}
