import { signal } from "@preact/signals";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Block } from "../../../src/check/report/state-tables/blocks.js";
import { type StateLayout, StateTables } from "../../../src/check/report/state-tables/state-tables.js";
import { hasDetails } from "../layout.js";
import type { Session, Shown } from "../session/session.js";
import { useReply } from "../widgets/use-reply.js";
import { PointerGraph } from "./pointer-graph.jsx";
import { ScalarList, type TableProps, ValueTable } from "./state-table.jsx";

/** What the user chose for one file. */
interface Preferences {
  /** Ids of parts. */
  readonly hidden: ReadonlySet<string>;
  readonly graphs: ReadonlyMap<string, boolean>;
  /** Ids of blocks. */
  readonly folded: ReadonlySet<string>;
  readonly hasIdleKeys: boolean;
  readonly hasOldValues: boolean;
}

const DEFAULTS: Preferences = {
  hidden: new Set(),
  graphs: new Map(),
  folded: new Set(),
  hasIdleKeys: false,
  hasOldValues: false,
};

/** A random run can meet a step that takes hours. Aborting the call frees the worker. */
const SAMPLE_TIMEOUT_MS = 5000;

const preferencesByFile = signal<ReadonlyMap<string, Preferences>>(new Map());

type Choose = (change: Partial<Preferences>) => void;

/** The values of the state that is shown, as tables and graphs. */
export function StateValues({ session, shown }: { readonly session: Session; readonly shown: Shown }) {
  const { spec, walk, position, view } = shown;
  const preferences = preferencesByFile.value.get(spec.file) ?? DEFAULTS;
  const choose: Choose = (change) => {
    preferencesByFile.value = new Map(preferencesByFile.value).set(spec.file, { ...preferences, ...change });
  };
  const { ruler, room } = useRoom();
  const tables = useMemo(() => new StateTables(view.variables), [spec]);
  const sample = useReply(
    (outdated) => {
      const signal = AbortSignal.any([outdated, AbortSignal.timeout(SAMPLE_TIMEOUT_MS)]);
      return session.workers.stepper.call("sampleStates", spec, { signal });
    },
    [spec],
  );
  const { blocks, parts } = useMemo(() => {
    const path = session.path.peek();
    tables.learn(sample?.value ?? []);
    tables.learn(path);
    const state = path[position] ?? walk.start;
    return tables.layOut(state, path[position - 1] ?? state, { ...preferences, room });
  }, [tables, sample, walk, position, preferences, room]);
  return (
    <section class={preferences.hasOldValues ? "values with-old" : "values"} aria-label="Values" aria-busy={!sample}>
      {(hasDetails.value || preferences.hidden.size > 0) && (
        <Menu parts={parts} preferences={preferences} choose={choose} />
      )}
      <div class="ruler" ref={ruler} aria-hidden="true">
        <span />
      </div>
      <div class="blocks">
        {blocks.map((block) => {
          const isFolded = preferences.folded.has(block.id);
          const name = block.kind === "graph" ? `graph of ${block.name}` : block.name;
          return (
            <div
              key={block.id}
              class={`block${isFolded ? " folded" : ""}${block.kind === "table" && !block.isList ? "" : " own-line"}`}
            >
              {(hasDetails.value || isFolded) && (
                <button
                  type="button"
                  class={isFolded && block.isChanged ? "fold changed" : "fold"}
                  aria-expanded={!isFolded}
                  aria-label={name}
                  title={`${isFolded ? "Unfold" : "Fold"} ${name}`}
                  onClick={() => choose({ folded: toggled(preferences.folded, block.id) })}
                >
                  {isFolded && name}
                </button>
              )}
              {!isFolded && (
                <Content
                  block={block}
                  actors={view.actors}
                  room={room}
                  showIdle={hasDetails.value ? () => choose({ hasIdleKeys: true }) : undefined}
                />
              )}
            </div>
          );
        })}
      </div>
    </section>
  );
}

export function Content({ block, ...props }: Omit<TableProps, "table"> & { readonly block: Block }) {
  if (block.kind === "scalars") return <ScalarList scalars={block} />;
  if (block.kind === "graph") return <PointerGraph graph={block} />;
  return <ValueTable table={block} {...props} />;
}

/** Measures how many characters fit beside the buttons that fold. The child of the ruler is 100 characters wide. */
export function useRoom() {
  const ruler = useRef<HTMLDivElement>(null);
  const [room, setRoom] = useState(44);
  useLayoutEffect(() => {
    const measure = (): void => {
      const [whole = 0, hundred = 0] = [ruler.current?.clientWidth, ruler.current?.firstElementChild?.clientWidth];
      if (whole > 0 && hundred > 0) setRoom(Math.floor((100 * whole) / hundred));
    };
    measure();
    const observer = new ResizeObserver(measure);
    if (ruler.current !== null) observer.observe(ruler.current);
    return () => observer.disconnect();
  }, []);
  return { ruler, room };
}

interface MenuProps {
  readonly parts: StateLayout["parts"];
  readonly preferences: Preferences;
  readonly choose: Choose;
}

function Menu({ parts, preferences, choose }: MenuProps) {
  const { hidden, graphs, hasIdleKeys, hasOldValues } = preferences;
  const count = parts.filter(({ id }) => hidden.has(id)).length;
  return (
    <details class="variables">
      <summary>Choose variables{count > 0 && ` (${count} hidden)`}</summary>
      <ul>
        {parts.map(({ id, name, isGraph }) => (
          <li key={id}>
            <Check isOn={!hidden.has(id)} toggle={() => choose({ hidden: toggled(hidden, id) })} text={name} />
            {isGraph !== undefined && (
              <Check
                isOn={isGraph}
                toggle={() => choose({ graphs: new Map(graphs).set(id, !isGraph) })}
                text="as a graph"
                label={`${name} as a graph`}
              />
            )}
          </li>
        ))}
      </ul>
      <p>
        <Check isOn={hasOldValues} toggle={() => choose({ hasOldValues: !hasOldValues })} text="Old values" />
        <Check isOn={hasIdleKeys} toggle={() => choose({ hasIdleKeys: !hasIdleKeys })} text="Empty rows" />
      </p>
    </details>
  );
}

function Check(props: { readonly isOn: boolean; toggle(): void; readonly text: string; readonly label?: string }) {
  return (
    <label>
      <input type="checkbox" checked={props.isOn} onChange={props.toggle} aria-label={props.label} /> {props.text}
    </label>
  );
}

function toggled(ids: ReadonlySet<string>, id: string): ReadonlySet<string> {
  return new Set(ids.has(id) ? [...ids].filter((each) => each !== id) : [...ids, id]);
}
