import { present } from "../../../base/present.js";
import { type End, endNamedBy } from "../../../base/words.js";
import {
  type DeclaredLanes,
  fieldPart,
  type LaneSet,
  type LaneSource,
  type PartSet,
} from "../../../contracts/lanes.js";
import { withoutAlias } from "../../../contracts/types.js";
import type * as ir from "../../../model/ir.js";
import { isSparse } from "../../../model/sizes.js";
import { eachTemplateExpr, hasPart } from "../../../model/visit.js";
import type { ResolvedSpec } from "../../names/symbols.js";
import type * as ast from "../../syntax/ast.js";
import { declarationsOf, expressionsIn } from "../../syntax/visit.js";
import { type DeclaredSet, keysOf, setOfExpr, setOfType, splitKey } from "./declared-sets.js";
import { findCollectors, findReceivingParameters, useFinder } from "./link-ends.js";
import { findOnlySubject } from "./subject.js";

/* Chooses the lanes of actions from the declarations. See docs/internals/reports.md. */

/** A parameter, a key or a field. */
interface Holder {
  readonly name: string;
  /** The sets that its values belong to. The first one fits best. */
  readonly sets: readonly DeclaredSet[];
  readonly values: "numbers" | "names" | "data";
}

interface Part extends Holder {
  readonly part: PartSet["part"];
  readonly end?: End | undefined;
  /** True for any other field of a message. */
  readonly isContent?: boolean;
}

type Candidate = Holder & Pick<LaneSource, "origin" | "part">;

export function declareLanes(model: ir.Model, spec: ResolvedSpec): DeclaredLanes {
  const { declarations } = spec.spec;
  const processes = declarationsOf(declarations, "process").flatMap((owner, at) => {
    const [{ parameter }, { name, set }] = [owner, present(model.processes[at])];
    return parameter && set ? { ...parameterOf(parameter.name.text, parameter.set, set.type, owner, spec), name } : [];
  });
  const channels = declarationsOf(declarations, "channel").map(({ name, key }) => ({
    name: name.text,
    parts: partsOfKey(key, 0, spec),
  }));
  const variables = declarationsOf(declarations, "var").map(({ name, type }) => ({
    name: name.text,
    parts: partsOfType(type, 0, spec),
  }));
  const shows = declarationsOf(declarations, "show").map((show, at) => ({
    name: show.name.text,
    parts: parametersOf(show, present(model.shows[at]), spec).map((each, part) => ({ ...each, part })),
  }));

  const owners = [...processes, ...channels.flatMap(({ parts }) => parts)];
  const owned = new Set(owners.flatMap(({ sets }) => sets.map(({ id }) => id)));
  const parameters = declarationsOf(declarations, "action").flatMap((owner, at) =>
    parametersOf(owner, present(model.actions[at]), spec),
  );
  const setOf = (holder: Holder): DeclaredSet => {
    // A parameter with one value, as in `p in {1}`, has no other purpose than to name a participant.
    const mayJoin = isNumber(holder) && holder.sets[0]?.isSingleton && owned.size === 1;
    const { sets } = (mayJoin && owners.find(isNumber)) || holder;
    // If one action uses its `p in Reader` as the key of a mailbox, the readers of all actions own mailboxes.
    const own = present(sets[0]);
    const alike = parameters.filter((each) => own.kind === "type" && each.sets.some(({ id }) => id === own.id));
    return [...sets, ...alike.flatMap((each) => each.sets)].find(({ id }) => owned.has(id)) ?? own;
  };
  // The keys of a sparse map are too many to be participants.
  const maps = new Set(model.variables.filter(({ type }) => isSparse(type)).map(({ name }) => name));
  const keys = variables.flatMap(({ name, parts }) => {
    const own = parts.filter(({ isContent }) => !isContent);
    return maps.has(name) && own.length === 1 ? own : [];
  });
  const isData = (holder: Holder) => holder.values === "data" || keys.some((key) => setOf(key).id === setOf(holder).id);
  const stored = variables.flatMap(({ parts }) => parts);
  // A value that only travels in messages is neither a key, nor a sender or a receiver.
  const isContent = (holder: Holder): boolean => {
    const own = stored.filter((part) => setOf(part).id === setOf(holder).id);
    return own.length > 0 && own.every((part) => part.isContent);
  };
  const isParticipant = (holder: Holder) =>
    owned.size > 0 ? owned.has(setOf(holder).id) : !isData(holder) && !isContent(holder);
  const inVariables = variables.flatMap(({ name, parts }) => receiversIn(parts, name));
  const usesIn = useFinder(declarations);
  const ends = declarationsOf(declarations, "channel").flatMap(({ message }) => endsOf(message, spec));
  const senders = new Set(ends.flatMap((part) => (part.end === "sender" ? setOf(part).id : [])));
  const choices = declarationsOf(declarations, "action").map((declaration, at) => {
    const action = present(model.actions[at]);
    const candidates = candidatesOf(declaration, action, inVariables, spec);
    const uses = usesIn(declaration);
    const guests = candidates.filter((each) => each.values === "names" && !isParticipant(each) && !isData(each));
    const clients = guests.filter((each) => senders.has(setOf(each).id));
    // `asked[s, c] := true` belongs to a client c as much as to s.
    const own = uses.filter(({ kind, keys }) =>
      kind === "assign" ? !clients.some(({ name }) => keys.includes(name, 1)) : kind === "receive",
    );
    const isOwner = ({ name }: Holder) => own.some(({ keys }) => keys[0] === name);
    const sendsTo = ({ name }: Holder) => uses.filter(({ kind, keys }) => kind === "send" && keys.join() === name);
    const isAddressee = (each: Holder) => !action.by && sendsTo(each).length > 0 && !isOwner(each);
    const all = candidates.filter(isParticipant);
    const [first] = all;
    if (first === undefined || !isAddressee(first)) return { declaration, name: action.name, all };
    // The step belongs to the sender: in `Request(c, s) { send Put(c) to inbox[s] }`, that is not s.
    const isSender = (each: Holder) =>
      isParticipant(each) || (!isData(each) && (isOwner(each) || senders.has(setOf(each).id)));
    const others = candidates.filter((each) => each.part === undefined && !isAddressee(each) && isSender(each));
    const mentions = expressionsIn(declaration).filter((expr) => expr.kind === "name" && expr.text === first.name);
    return {
      declaration,
      name: action.name,
      all: others.length + guests.length > 0 || mentions.length <= sendsTo(first).length ? others : all,
    };
  });
  const actors = new Map<ast.Declaration, string | undefined>();
  for (const process of declarationsOf(declarations, "process")) actors.set(process, process.parameter?.name.text);
  for (const { declaration, all } of choices) actors.set(declaration, all[0]?.name);
  const receivers = findReceivingParameters(declarations, actors);
  const collectors = findCollectors(declarations, actors);
  const subject = findOnlySubject(model);
  const actions = choices.map(({ declaration, name, all: own }, at) => {
    if (subject !== undefined) return { name, sources: [] };
    const all = collectors.has(declaration) && model.actions[at]?.by === undefined ? own.slice(1) : own;
    const receiver = all.find((each) => each.part === undefined && each.name === receivers.get(declaration));
    if (receiver !== undefined) return { name, sources: [receiver] };
    return { name, sources: all[0]?.part === undefined ? all.slice(0, 1) : all };
  });

  const numbered = [...owners, ...actions.flatMap(({ sources }) => sources)].filter(isNumber);
  const ids = new Set(numbered.map((holder) => setOf(holder).id));
  const hasOtherLanes = model.processes.length > 0 || actions.some(({ sources }) => !sources.some(isNumber));
  const describe = (holder: Holder): LaneSet => {
    const { id, kind } = setOf(holder);
    const own = processes.filter(({ sets }) => sets.some((set) => set.id === id)).map(({ name }) => name);
    const isOnlySet = ids.size === 1 && ids.has(id);
    if (!isNumber(holder) || (isOnlySet && (kind === "text" || !hasOtherLanes))) return { processes: own };
    const parameter = actions.flatMap(({ sources }) => sources).find((each) => setOf(each).id === id);
    return { name: kind === "text" ? parameter?.name : withoutAlias(id), processes: own };
  };
  const sourceOf = (each: Candidate): LaneSource => ({ origin: each.origin, part: each.part, ...describe(each) });
  const isKnown = (each: Part): boolean => !each.isContent && (setOf(each).kind === "type" || ids.has(setOf(each).id));
  const partOf = (each: Part): PartSet => ({ part: each.part, ...describe(each) });
  return {
    actions: new Map(actions.map(({ name, sources }) => [name, sources.map(sourceOf)])),
    subject,
    parts: new Map(
      [...shows, ...channels, ...variables].map(({ name, parts }) => [name, parts.filter(isKnown).map(partOf)]),
    ),
  };
}

function isNumber({ values }: Holder): boolean {
  return values === "numbers";
}

/** Returns the parameters of an action, then the receivers of the messages that it may take. */
function candidatesOf(
  declaration: ast.ActionDeclaration,
  action: ir.Action,
  inVariables: readonly Candidate[],
  spec: ResolvedSpec,
): readonly Candidate[] {
  const all = parametersOf(declaration, action, spec).map((each, origin) => ({ ...each, origin }));
  // `Expire(c) by "lock service"` is no step of c.
  const parameters = all.filter(({ name }) => action.by === undefined || isUsedIn(action.by, name));
  const receivers = parameters.flatMap(({ sets, origin }) => receiversIn(endsOf(sets[0]?.type, spec), origin));
  return [...parameters, ...receivers, ...(action.by === undefined ? inVariables : [])];
}

function isUsedIn(template: ir.Template, name: string): boolean {
  let isUsed = false;
  eachTemplateExpr(template, (hole) => {
    isUsed ||= hasPart(hole, [], (part) => part.kind === "binding" && part.binding.name === name);
  });
  return isUsed;
}

function receiversIn(parts: readonly Part[], origin: Candidate["origin"]): readonly Candidate[] {
  return parts.filter(({ end }) => end === "receiver").map((part) => ({ ...part, origin }));
}

function parametersOf(
  owner: ast.ActionDeclaration | ast.ShowDeclaration,
  lowered: ir.Action | ir.Show,
  spec: ResolvedSpec,
): readonly Holder[] {
  const types = lowered.parameters.flatMap(({ patterns, set }) => patterns.map(() => set.type));
  const all = owner.parameters.flatMap(({ patterns, set }) => patterns.map((pattern) => ({ pattern, set })));
  return all.map(({ pattern, set }, at) =>
    parameterOf(pattern.kind === "name" ? pattern.text : "_", set, types[at], owner, spec),
  );
}

/** A number also belongs to the sets for which it is a key: `clock[p]` makes `p in 1..Givers` a part of `Proc`. */
function parameterOf(
  name: string,
  set: ast.Expr,
  type: ir.Type | undefined,
  owner: ast.Declaration,
  spec: ResolvedSpec,
): Holder {
  const own = setOfExpr(set, spec);
  const element = type?.kind === "set" ? type.of : undefined;
  if (element?.kind === "variants" || element?.kind === "symmetric") {
    const isData = element.kind === "variants" && element.variants.some(({ fields }) => fields.length > 0);
    return { name, sets: [{ ...own, id: element.name, kind: "type" }], values: isData ? "data" : "names" };
  }
  if (element?.kind !== "range" && element?.kind !== "int") return { name, sets: [own], values: "data" };
  const isIt = (key: ast.Expr | undefined): boolean => key?.kind === "name" && key.text === name;
  const used = expressionsIn(owner).flatMap((expr) => {
    const callee = expr.kind === "call" && isIt(expr.arguments[0]) ? spec.symbolOf.get(expr.callee) : undefined;
    const members = callee?.kind === "process" ? callee.declaration.parameter?.set : undefined;
    if (expr.kind !== "index") return members === undefined ? [] : setOfExpr(members, spec);
    // The keys of a variable can be `1..2` by chance.
    const mayBeText = own.kind !== "type" || spec.symbolOf.get(expr.target)?.kind === "channel";
    return keysOf(expr.target, spec).filter(({ kind }, at) => isIt(expr.keys[at]) && (mayBeText || kind !== "text"));
  });
  const sets = used.some(({ id }) => id === own.id) ? [own, ...used] : [...used, own];
  return { name, sets, values: "numbers" };
}

/** Returns the keys of nested functions, counted from `first`, and the ends of the messages in them. */
function partsOfType(declared: ast.TypeExpr, first: number, spec: ResolvedSpec): readonly Part[] {
  const { type } = setOfType(declared, spec);
  if (type?.kind === "setType" || type?.kind === "seqType") return endsOf(type.of, spec);
  if (type?.kind !== "functionType") return [];
  const keys = partsOfKey(type.key, first, spec);
  return [...keys, ...endsOf(type.key, spec), ...partsOfType(type.value, first + keys.length, spec)];
}

function partsOfKey(key: ast.TypeExpr | undefined, first: number, spec: ResolvedSpec): readonly Part[] {
  return splitKey(key, spec).map((set, at) => ({ ...holderOf("", set), part: first + at }));
}

/** Returns the fields of a type of messages; none unless one of them holds a sender or a receiver. */
function endsOf(message: ast.TypeExpr | undefined, spec: ResolvedSpec): readonly Part[] {
  const type = message && setOfType(message, spec).type;
  const records = type?.kind === "recordType" ? [{ name: undefined, fields: type.fields }] : [];
  const fields = (type?.kind === "variantsType" ? type.variants : records).flatMap((variant) =>
    variant.fields.map(({ name: { text }, type: declared }) => {
      const [end, part] = [endNamedBy(text), fieldPart(variant.name?.text, text)];
      return { ...holderOf(text, setOfType(declared, spec)), part, end, isContent: end === undefined };
    }),
  );
  return fields.every(({ isContent }) => isContent) ? [] : fields;
}

function holderOf(name: string, set: DeclaredSet): Holder {
  const kind = set.type?.kind;
  if (kind === "rangeType" || kind === "intType") return { name, sets: [set], values: "numbers" };
  return { name, sets: [set], values: kind === "variantsType" || kind === "symmetricType" ? "names" : "data" };
}
