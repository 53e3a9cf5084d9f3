import { formatCombination } from "../../../src/core/contracts/language/combinations.js";
import type { Session } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";

/** The constants of the spec, folded to one line. A value that is typed in replaces that of the model. */
export function Constants({ session }: { readonly session: Session }) {
  const hint = session.shownHint.value;
  const { constants: typed } = hint?.spec ?? session.spec.value;
  const { constants, combinations = [], errors } = hint?.settings ?? session.settings.value;
  // With an error there, the spec has no constants; those that were typed in can still be corrected.
  const listed = constants.length > 0 ? constants : Object.entries(typed).map(([name, value]) => ({ name, value }));
  if (listed.length + combinations.length === 0) return null;
  const current = combinations.findIndex((values) =>
    Object.entries(values).every(([name, value]) => typed[name] === value),
  );
  const others = Object.entries(typed).filter(([name]) => !Object.hasOwn(combinations[0] ?? {}, name));
  const isEach = others.length === Object.keys(typed).length;
  const set = (name: string, value: string): void => {
    if (value === listed.find((each) => each.name === name)?.value) return;
    const { [name]: _, ...rest } = typed;
    void session.configure({ constants: value.trim() === "" ? rest : { ...rest, [name]: value } });
  };
  return (
    <form class="constants" aria-label="Constants" onSubmit={(event) => event.preventDefault()}>
      <details>
        <summary>
          Constants <code>{listed.map(({ name, value }) => `${name} = ${typed[name] ?? value}`).join(", ")}</code>
        </summary>
        <div class="fields">
          {listed.map(({ name, value }) => (
            <label key={name}>
              {name} ={" "}
              <input
                value={typed[name] ?? value}
                size={Math.min(24, Math.max(3, (typed[name] ?? value).length))}
                spellcheck={false}
                autocomplete="off"
                onChange={({ currentTarget }) => set(name, currentTarget.value)}
              />
            </label>
          ))}
          {Object.keys(typed).length > 0 && (
            <button type="button" onClick={() => session.configure({ constants: {} })}>
              Reset
            </button>
          )}
        </div>
      </details>
      {combinations.length > 0 && (
        <label>
          The model has several values. Check{" "}
          <select
            onChange={({ currentTarget }) =>
              session.configure({
                constants: { ...Object.fromEntries(others), ...combinations[currentTarget.selectedIndex - 1] },
              })
            }
          >
            <option selected={isEach}>each value</option>
            {combinations.map((values, at) => (
              <option key={formatCombination(values)} selected={at === current}>
                {formatCombination(values)}
              </option>
            ))}
            {current < 0 && !isEach && (
              <option selected disabled>
                the values above
              </option>
            )}
          </select>
        </label>
      )}
      {errors.map((error) => (
        <p key={error} class="error" role="alert">
          <Prose text={error} />
        </p>
      ))}
    </form>
  );
}
