import type { Datum } from "../../../core/contracts/datum.js";
import type { Shown, Trace } from "../../../core/contracts/result.js";
import { groupBy, hasForm } from "../../../core/report/plain-data.js";
import { entriesOf, isCompound } from "../../../core/report/untyped-values.js";
import { formatBrief, formatDatum } from "../../../core/report/values.js";
import { textOf } from "../../stepping/causality/participant-labels.js";
import { type Cast, type Holding, restOf } from "./cast.js";

/* Chooses the rows of the cards, and those that the actors share. */

/** A `show`, a variable, or one actor's part of it. */
export interface Row {
  /** Undefined if it is shared. */
  readonly owner: string | undefined;
  readonly name: string;
  /** True if the texts need no name. */
  readonly isWords: boolean;
  /** One for each state. */
  readonly texts: readonly string[];
  /** Present for a short function, such as a vector clock: its keys, and their values in each state. */
  readonly strip?: Strip | undefined;
  /** The text with which most actors start. */
  readonly usual?: string | undefined;
  /** True if it gives way when room is short. */
  readonly isOptional: boolean;
  /** True for the label at which a process is. */
  readonly isLabel?: boolean;
}

export interface Strip {
  readonly keys: readonly string[];
  readonly cells: readonly (readonly string[])[];
  /** For each state, the keys whose values are false. Of the row `heard`, `show false_heard` lists them. */
  readonly lies?: readonly (readonly string[])[] | undefined;
}

/** A row before it is compared with those of the other actors. */
interface Draft extends Row {
  readonly values: readonly (Shown | undefined)[];
}

const [MAX_CELLS, MAX_CELL, MAX_ROLE, LONG_VALUE, MAX_VALUE] = [8, 9, 24, 60, 200];

/**
 * Returns the rows, and the words that never change. These join the name of their actor. `drawn` names the variables
 * and `show` lines that the picture shows without words.
 */
export function rowsOf({ states, variables: declared }: Trace, cast: Cast, drawn: ReadonlySet<string>) {
  const lines = (states[0]?.shows ?? []).flatMap((line, at): Draft | [] => {
    if (drawn.has(line.name) || states.every(({ shows }) => shows[at]?.alias === "variable")) return [];
    const values = states.map(({ shows }) => shows[at]?.value);
    const owner = cast.actorOf(line.name, line.key);
    const isPhrase =
      values.some((value) => hasForm(value, "said")) || (owner !== undefined && typeof line.value === "boolean");
    const texts = values.map((value) => (isPhrase && value !== undefined ? textOf({ ...line, value }) : format(value)));
    const name = owner === undefined ? line.name : line.name.replace(/\(.*/, "");
    // Outside a card, only its name says what a sentence is about.
    return { owner, name, isWords: isPhrase && owner !== undefined, texts, values, isOptional: false };
  });
  const shows = [...groupBy(lines, ({ name }) => name).values()];
  const told = shows.map(rhythmOf);
  const hasWords = lines.some(({ owner }) => owner !== undefined);
  const variables = [...groupBy(cast.holdings, ({ slot }) => String(slot)).values()].map((holdings) => {
    const all = holdings
      .flatMap((each) => asMembers(each, cast))
      .map(({ owner, name, isLabel, history: values }) => ({
        owner,
        name,
        isLabel,
        values,
        texts: values.map(format),
      }));
    const rhythm = rhythmOf(all);
    const isBulky = all.some(({ values }) => values.some(isBulkyValue));
    // A variable that changes exactly when a `show` does says nothing new.
    if ((rhythm !== "" && !holdings[0].isLabel && told.includes(rhythm)) || (hasWords && isBulky)) return [];
    if (drawn.has(declared[holdings[0].slot]?.name ?? "") || shows.some((own) => isSaidBy(own, all))) return [];
    return all.map((each): Draft => {
      return { ...each, isWords: false, isOptional: rhythm === "" || (hasWords && each.owner !== undefined) };
    });
  });
  const isRole = (all: readonly Draft[]): boolean =>
    rhythmOf(all) === "" &&
    all.every(
      ({ owner, values, texts: [text = ""] }) => owner && hasForm(values[0], "said") && text.length <= MAX_ROLE,
    );
  const finishAll = (groups: readonly (readonly Draft[])[]) => groups.flatMap((all) => finish(all, cast));
  const rows = withLies(finishAll([...shows.filter((all) => !isRole(all)), ...variables]), lines);
  // A row that is sometimes blank leaves its gap at the bottom.
  const hasGap = ({ texts, strip }: Row): number => Number(strip === undefined && texts.includes(""));
  return { rows: rows.sort((one, other) => hasGap(one) - hasGap(other)), roles: finishAll(shows.filter(isRole)) };
}

/** Turns each line `false_x` that lists keys of the strip `x` into marks of that. */
function withLies(rows: readonly Row[], lines: readonly Draft[]): Row[] {
  const isAbout = (line: Row, { owner, name, strip }: Row): boolean =>
    strip !== undefined && line.owner === owner && line.name === `false_${name}`;
  const lists = lines.filter(({ values }) => values.every((value) => hasForm(value, "set")));
  const marking = lists.filter((line) => rows.some((row) => isAbout(line, row))).map(({ name }) => name);
  return rows.flatMap((row) => {
    if (marking.includes(row.name)) return [];
    const own = lists.find((line) => isAbout(line, row));
    const lies = own?.values.map((value) => (hasForm(value, "set") ? value.set.map((key) => formatDatum(key)) : []));
    return lies && row.strip ? { ...row, strip: { ...row.strip, lies } } : row;
  });
}

export function isBlank({ texts, strip }: Row, state: number): boolean {
  return !(strip === undefined ? texts[state] : strip.cells[state]?.some(Boolean));
}

/** True if the text has this word or name, and not just a longer one. */
export function mentions(text: string, word: string): boolean {
  const tokensOf = (each: string): string => ` ${each.match(/[\p{L}\d_#]+/gu)?.join(" ")} `;
  return tokensOf(text).includes(tokensOf(word));
}

/** True if the words of each actor have its value of a variable, or are blank for one value only. */
function isSaidBy(lines: readonly Draft[], variable: readonly Pick<Row, "owner" | "texts">[]): boolean {
  const pairs = variable.flatMap(({ owner, texts }) => {
    const words = lines.find(
      (line) => line.isWords && (owner === undefined ? lines.length === 1 : line.owner === owner),
    )?.texts;
    return texts.map((text, at) => ({ text, said: words?.[at] ?? "" }));
  });
  const unsaid = new Set(pairs.flatMap(({ text, said }) => (said === "" ? text : [])));
  const isSaid = ({ text, said }: (typeof pairs)[number]) => said === "" || (mentions(said, text) && !unsaid.has(text));
  return rhythmOf(variable) !== "" && unsaid.size <= 1 && pairs.every(isSaid);
}

/** Gives the rows of one name the same keys. Drops the rows that are always blank, and such keys that name no actor. */
function finish(all: readonly Draft[], { actorOf }: Cast): Row[] {
  const tables = all.map(({ values }) => values.map(cellsOf));
  const used = tables.flat().flatMap((cells) => [...(cells ?? [])].flatMap(([key, text]) => (text ? key : [])));
  const known = [...new Set(tables.flat().flatMap((cells) => [...(cells?.keys() ?? [])]))];
  const isActor = (key: string): boolean =>
    actorOf(all[0]?.name ?? "", /^\d+$/.test(key) ? Number(key) : { variant: key }) !== undefined;
  const keys = known
    .filter((key) => used.includes(key) || isActor(key))
    .sort((one, other) => Number(one) - Number(other) || 0);
  const isStrip = keys.length <= MAX_CELLS && !tables.flat().includes(undefined);
  const starts = [...groupBy(all, ({ texts }) => texts[0] ?? "")];
  const [usual] = starts.find(([, { length }]) => length > 1 && 2 * length > all.length) ?? [];
  return all.flatMap(({ values: _, ...row }, at) => {
    if (!isStrip) return row.texts.some(Boolean) ? { ...row, usual } : [];
    const cells = (tables[at] ?? []).map((table) => keys.map((key) => table?.get(key) ?? ""));
    return cells.flat().some(Boolean) ? { ...row, usual, strip: { keys, cells } } : [];
  });
}

/** Returns undefined unless the value is a short function, a sentence that only quotes one, or absent. */
function cellsOf(value: Shown | undefined): ReadonlyMap<string, string> | undefined {
  if (value === undefined || value === null) return new Map();
  if (hasForm(value, "said")) {
    if (!/^(\[\w{1,9}: \w{1,9}(, \w{1,9}: \w{1,9})*\])?$/.test(value.said)) return undefined;
    return new Map([...value.said.matchAll(/(\w+): (\w+)/g)].map(([, key = "", text = ""]) => [key, text]));
  }
  if (!hasForm(value, "function")) return undefined;
  if (value.function.flat().some((each) => isCompound(each) || formatDatum(each).length > MAX_CELL)) return undefined;
  return new Map(value.function.map(([key, cell]) => [formatDatum(key), cell === null ? "" : formatDatum(cell)]));
}

function format(value: Shown | undefined): string {
  if (value === undefined || hasForm(value, "said")) return "";
  return hasForm(value, "fault") ? "?" : formatBrief(value, MAX_VALUE);
}

function isBulkyValue(value: Holding["history"][number] = null): boolean {
  if (cellsOf(value) !== undefined) return false;
  return formatDatum(value).length > LONG_VALUE || entriesOf(value).some(([, each]) => isCompound(each));
}

/** Says who changes in which states. */
function rhythmOf(all: readonly Pick<Row, "owner" | "texts">[]): string {
  const changes = all.flatMap(({ owner, texts }) =>
    texts.flatMap((text, at) => (at > 0 && text !== texts[at - 1] ? `${owner} ${at}` : [])),
  );
  return changes.sort().join();
}

/** A shared set of actors, such as `inside`, becomes a boolean of each. Of a set of pairs, each gets its own. */
function asMembers(holding: Holding, { actors, actorOf }: Cast): readonly Holding[] {
  if (holding.owner !== undefined) return [holding];
  const members = holding.history.map((value) =>
    hasForm(value, "set") ? value.set.map((each) => actorOf(holding.name, each)) : [undefined],
  );
  if (new Set(members.map(String)).size < 2 || members.flat().includes(undefined)) return [holding];
  const owners = actors.filter((actor) => members.some((each) => each.includes(actor)));
  const sets = holding.history.map((value) => (hasForm(value, "set") ? value.set : []));
  const hasPairs = sets.flat().some((each) => hasForm(each, "tuple"));
  const partOf = (owner: string, set: readonly Datum[]): Datum => {
    const own = set.filter((each) => actorOf(holding.name, each) === owner);
    return hasPairs ? { set: own.map(restOf) } : own.length > 0;
  };
  return owners.map((owner) => ({ ...holding, owner, history: sets.map((set) => partOf(owner, set)) }));
}
