import { oneOf, seeded } from "../../../../support/mutations.js";

/*
 * Random specs for the rules beyond plain renumbering. In a template, `$name` is one of the templates of that name, and
 * `#` a suffix that makes a name unique. `@name` marks a feature, so that tests can count it.
 */

type Grammar = Readonly<Record<string, readonly string[]>>;

const COMMON: Grammar = {
  op: ["<", "<=", "==", "!=", ">", ">="],
  up: ["", "", "", " + 1"],
  fair: ["", "fair", "fair", "strongly fair"],
  claims: ["invariant I: $test or $test\n$property\n$claim", "invariant I: $test or $test or $test\n$claim"],
  property: [
    "property P: always eventually ($test)",
    "property P: eventually always ($test)",
    "property P: ($test) ~> ($test)",
  ],
  claim: [
    "",
    "done when $test",
    "@stepInvariant step invariant S: ($test)' or $test",
    "@possible always possible R: $test",
    "@possible reachable R: $test",
  ],
};

const LINKS: Grammar = {
  spec: [
    `type Link = 1..2
var sent: Link -> int = $start
var got: Link -> int = [_: 0]
var cursor: Link = 1
var flag: bool = false
$fair action Send(k in Link) { $send }
$fair action Get(k in Link) { $get }
action Turn { either { cursor := 3 - cursor } or { flag := not flag } }
$store
$claims`,
  ],
  start: ["[_: 0]", "[_: 0]", "[1: 4, _: 1]"],
  send: [
    "sent[k] += 1",
    "when sent[k] <= got[k]$up  sent[k] += 1",
    "when sent[k] <= got[k]$up  sent[k] += 1",
    "sent[k] := max(sent[k], got[k]) + 1",
    "@limit when sent[k] < 5  sent[k] += 1",
  ],
  get: ["$catchUp", "$catchUp", "$catchUp", "$catchUp", "@fixedNumber $catchUp  if flag { got[k] := 0 }"],
  catchUp: ["when got[k] < sent[k]  got[k] += 1", "got[k] := sent[k]"],
  own: ["sent[k]", "got[k]"],
  test: ["sent[cursor] $op got[cursor]$up", "(forall j# in Link: got[j#] $op sent[j#])", "got[1] $op sent[1]", "flag"],
  other: ["3 - k", "cursor", "1"],
  mode: ["", ", fifo", ", lossy", ", fifo, lossy"],
};

/** Each store has steps that keep the owners apart, and a `miss` that brings two of them together. */
const STORES: readonly Grammar[] = [
  {
    variables: ["@keys"],
    write: ["when $own $op $own  flag := true", "for j in Link { got[j] := max(got[j], sent[j]) }"],
    read: ["when k == cursor  when sent[k] $op got[cursor]", "let j = 3 - k  when sent[j] $op got[j]"],
    miss: [
      "when sent[k] $op got[$other]",
      "got[k] := sent[$other]",
      "when max(range(sent)) == sent[k]",
      "when size(range(sent)) == 1",
      "when k == cursor  cursor := 3 - cursor  when sent[k] $op got[cursor]",
      "when k == cursor or flag  when sent[k] $op got[cursor]",
      "if k == cursor { skip } else { when sent[k] $op got[cursor] }",
      "when (if flag then sent[k] else sent[$other]) $op got[k]",
    ],
  },
  {
    variables: ["@optionalKeys def route(j: Link) = if flag then j else none\nvar chosen: Link? = none"],
    write: ["chosen := route(k)"],
    read: ["when chosen == k  when sent[k] $op got[k]", "when route(k) != none  got[k] := sent[k]"],
    miss: [
      "pick j in Link { when route(j) == route(k)  when sent[j] $op got[k] }",
      "when route(cursor) == route(k) and sent[cursor] $op got[k]",
      "when chosen == route(k) and chosen == route(cursor)  got[k] := sent[cursor]",
    ],
  },
  {
    variables: ["@loopAssignsKeys"],
    write: ["for j in Link { cursor := j  got[cursor] := sent[cursor] }"],
    read: ["for _ in 1..2 { when got[cursor] $op sent[cursor]  cursor := 3 - cursor }"],
    miss: [
      "for (_, n) in {(1, sent[cursor]), (2, got[cursor])} { when n >= sent[cursor]  cursor := 3 - cursor }",
      "for n in {sent[cursor], got[cursor]} { got[cursor] := n  cursor := 3 - cursor }",
      "let n = sent[cursor]  for _ in 1..2 { when n $op got[cursor]  cursor := 3 - cursor }",
    ],
  },
  {
    variables: ["@tupleKeys var known: (Link, Link) -> int = [_: 0]"],
    write: ["known[cursor, k] := $own", "known[1, k] := max(known[2, k], $own)"],
    read: ["when known[cursor, k] $op $own", "got[k] := known[1, k]"],
    miss: ["when known[k, $other] $op $own", "known[k, cursor] := known[cursor, k]"],
  },
  {
    variables: ["@fields var note: {owner: Link, n: int} = {owner: 1, n: 0}"],
    write: [
      "note := {owner: k, n: $own}",
      "if note.owner == k { note.n := $own } else { note := {owner: k, n: $own} }",
    ],
    read: ["when note.owner == k and note.n $op $own", "got[note.owner] := note.n", "when note == {owner: k, n: $own}"],
    miss: ["note.owner := k", "note := note with {owner: k}", "note.n := $own", "when note.n $op $own"],
  },
  {
    variables: ["@sets var seen: set of (int, Link) = {(0, 1)}"],
    write: ["seen := {($own, k), (got[cursor], cursor)}", "seen := {e in seen: e == (0, 1)} union {($own, k)}"],
    read: ["when ($own, k) in seen", "pick (n, j) in seen { got[j] := n }"],
    miss: ["let (_, j) = min(seen)  when j == k", "for (_, j) in seen { cursor := j }", "when ($own, cursor) in seen"],
  },
  {
    variables: ["@senders channel net of (int, Link) max 2$mode"],
    write: ["send ($own, k) to net"],
    read: ["receive (n, j) from net  got[j] := max(got[j], n)", "receive (n, == k) from net  when n $op $own"],
    miss: [
      "send ($own, cursor) to net",
      "receive (n, _) from net  got[k] := n",
      "when net != []  let (_, j) = head(net)  when j == k",
    ],
  },
  {
    variables: ["@mailboxes channel road: 1..1 of (int, Link) max 2"],
    write: ["send ($own, k) to road[1]"],
    read: ["receive (n, j) from road[1]  when n $op sent[j]", "receive _ from road[1]"],
    miss: [
      "pick box in range(road) { when len(box) > 0  let (_, j) = head(box)  when j == k }",
      "when exists (n, _) in range(road[1]): n $op $own",
    ],
  },
  {
    variables: ["@vectors var copy: Link -> int = [_: 0]\nchannel post of (Link -> int) max 1$mode"],
    write: ["copy := sent", "either { send sent to post } or { receive v from post  copy := v }"],
    read: ["when copy == got", "got := [j in Link: max(got[j], copy[j])]", "when forall j in Link: copy[j] $op got[j]"],
    miss: ["copy := [j in Link: sent[3 - j]]", "copy := [_: $own]", "copy := copy with {[cursor]: $own}"],
  },
];

/** The name of a transition has no arguments, so `cursor` shows for which of them it was enabled. */
const STEPS =
  "$variables\n$fair action Write(k in Link) { $write }\n$fair action Read(k in Link) { $read  cursor := k }";
const OWNERS = STORES.map((store) => ({
  ...LINKS,
  ...store,
  store: [STEPS, `${STEPS}\n@nearMiss action Miss(k in Link) { $miss  cursor := k }`],
}));

const LOCALS: Grammar = {
  spec: [
    `var stock: int = 0
var taken: int = 0
var isOpen: bool = true
$fair action Fill { when isOpen  $fill }
$fair action Turn { $turn }
$fair process Worker$members {
  var seen: int = $blank
  read: when not isOpen  seen := stock
  write: $write
  $rest
}
$claims`,
  ],
  fill: ["stock += 1", "stock += 1", "stock := max(stock, taken) + 1"],
  turn: ["isOpen := not isOpen", "when isOpen == (stock > taken + 1)  isOpen := not isOpen"],
  members: ["", "", "(i in 1..2)"],
  blank: ["0", "@localAboveZero 3", "@localAboveZero 5", "@localAboveZero 9"],
  write: ["when seen > 0  stock := seen - 1", "when seen > taken  stock := seen - 1", "taken := seen$up"],
  rest: ["goto read", "goto read", "rest: either { goto read } or { seen := stock  goto rest }"],
  test: ["stock $op taken$up", "stock $op taken", "stock $op 0", "isOpen"],
};

const TILLS: Grammar = {
  spec: [
    `var drawn: int = 0
var served: int = 0
var purse: 0..2 = 2
var till: 1..2 -> int = [_: 0]
$fair action Draw { $draw }
$fair action Serve { when served < drawn  $serve }
$fair action Pay(k in 1..2) { when purse > 0  purse -= 1  till[k] += $coin }
$refund
$needy
$claims`,
  ],
  draw: ["drawn += 1", "when drawn < served + 2  drawn += 1"],
  serve: ["served += 1", "served := drawn"],
  coin: ["1", "3"],
  refund: ["", "action Refund(k in 1..2) { when purse < 2 and till[k] > 0  purse += 1  till[k] := 0 }"],
  needy: ["@trueValues invariant T: $sum", "@trueValues property T: eventually $sum", "invariant T: drawn mod 5 != 4"],
  sum: ["till[1] + till[2] $op 4", "till[1] mod 2 == 0", "sum(range(till)) $op 3"],
  test: ["served $op drawn$up", "till[1] $op till[2]", "purse $op 1"],
};

const RETRIES: Grammar = {
  spec: [
    `var turn: 1..2 = 1
var last: 1..2 = 1
var number: int = 0
var wanted: int = 0
$channel
def isEmpty = $box == []
$fair action Retry { $retry }
$fair action Take { $take }
$fair action Next { $next }
$extra
$claims`,
  ],
  mode: ["@unordered", "@fifo , fifo", "@lossy , lossy", "@fifo @lossy , fifo, lossy", ", duplicating"],
  retry: ["$send", "$send", "$send", "when turn == 1  $send", "$send  $send", "$send  turn := 3 - turn", "$limited"],
  limited: ["@limit when number < 8  number += 1  $send", "@limit when len($box) < 8  $send"],
  send: ["send $message to $box"],
  take: ["$receive", "$receive", "when $test  $receive", "$receive  $send", "either { $receive } or { last := 1 }"],
  extra: ["", "$client", "$fair action Extra { $hazard }", "$fair action Extra { $hazard }", "$fairness"],
  client: ["$fair process Client {\nask: $send\nwait: either { $receive } or { goto ask }\ngoto ask\n}"],
  hazard: [
    "@receivesTwice $receive  $receive",
    "@receivesTwice for _ in 1..2 { $receive }",
    "@readsAfterReceive $receive  when $read",
    "@readsAfterReceive $receive  if isEmpty { last := 3 - last }",
    "$send  $receive",
    "$send  when $read",
    "when len($box) $op 1",
    "$length",
  ],
  fairness: ["fairness strong: Take when isEmpty'", "fairness weak: Take when turn == 1"],
  read: ["isEmpty", "$box != []", "len($box) $op 0", "$message in range($box)", "size(range($box)) == 1"],
  test: ["$read", "turn $op last", "last == 1"],
};

const PLAIN: Grammar = {
  channel: ["channel net of 1..2 $mode"],
  box: ["net"],
  message: ["turn", "turn", "last", "1"],
  receive: ["receive m# from net  last := m#", "receive == turn from net", "receive _ from net"],
  next: ["turn := 3 - turn", "when turn == last  turn := 3 - turn", "when isEmpty  turn := 3 - turn"],
  length: ["when net != [] and head(net) == last"],
};

const KEYED: Grammar = {
  ...PLAIN,
  channel: ["@keyed channel net: 1..2 of 1..2 $mode"],
  box: ["net[1]", "net[1]", "net[turn]"],
  receive: ["receive m# from $box  last := m#", "receive == turn from $box"],
  extra: ["", "", "$client", "$fair action Extra { $hazard }", "$fair action Extra { $length }"],
  length: ["@lengthInKey when net[$key] != []", "@lengthInKey when 1 in range(net[$key])", "send 1 to net[$key]"],
  key: ["if len(net[1]) > 2 then 2 else 1"],
};

const NUMBERED: Grammar = {
  ...PLAIN,
  channel: ["@numbered channel net of int $mode"],
  message: ["number"],
  receive: [
    "receive m# from net  if m# == wanted { wanted += 1 }",
    "receive m# from net  wanted := max(wanted, m# + 1)",
  ],
  next: ["when number < wanted  number += 1", "when number < wanted and isEmpty  number += 1"],
  test: ["$read", "number $op wanted"],
  length: ["when net != [] and head(net) == wanted"],
};

const OPTIONAL: Grammar = {
  ...PLAIN,
  channel: ["channel net of (1..2?) $mode"],
  message: ["turn", "(if turn == 1 then none else last)"],
  receive: ["receive m# from net  last := if m# == none then 1 else 2", "receive _ from net"],
  read: ["isEmpty", "turn in range(net)", "(net != [] and head(net) == none)"],
};

const HOLDERS: Grammar = {
  spec: [
    `type Entry = {version: int}
type Slot = {owner: 1..2, version: int?}
type Event = Changed(entry: Entry?) | Reset
var latest: int = 0
var seen: int = 0
var stored: $type = $blank
channel watch of $type$mode
def versionOf(held: $type) = $version
$fair action Put { $raise  stored := $value  $send }
$fair action Delete { when stored != $blank  stored := $blank  $send }
$fair action Inform { receive held from watch  seen := $learn }
$log
$claims`,
  ],
  mode: ["", ", fifo", ", fifo", " max 2, fifo", " max 2, lossy", ", fifo, lossy", " max 2, duplicating"],
  raise: ["latest += 1", "when latest <= seen + 1  latest += 1"],
  send: ["send stored to watch", "send stored to watch", "when watch == []  send stored to watch"],
  learn: ["max(seen, versionOf(held))", "if held == $blank then seen else versionOf(held)"],
  log: ["", "@sequence var log: seq of $type = []\naction Log { log := [stored] ++ log[1..min(1, len(log))] }"],
  test: ["seen $op latest$up", "versionOf(stored) $op seen", "stored == $blank", "watch == []"],
};

/** Values with an optional stamp: their type, one without a stamp, one with it, and the stamp of `held`. */
const OPTIONS: readonly Grammar[] = [
  ["(int?)", "none", "latest", "if held == none then 0 else held"],
  ["(Entry?)", "none", "{version: latest}", "if held == none then 0 else held.version"],
  ["((int, bool)?)", "none", "(latest, true)", "if held == none then 0 else (let (n, _) = held: n)"],
  [
    "Slot",
    "{owner: 1, version: none}",
    "{owner: 2, version: latest}",
    "if held.version == none then 0 else held.version",
  ],
  [
    "Event",
    "Changed(none)",
    "Changed({version: latest})",
    "match held { Changed(e): (if e == none then 0 else e.version), Reset: 0 }",
  ],
].map(([type = "", blank = "", value = "", version = ""]) => ({
  ...HOLDERS,
  type: [type],
  blank: [blank],
  value: [value],
  version: [version],
}));

const THEMES = {
  options: OPTIONS,
  owners: OWNERS,
  locals: [LOCALS, LOCALS, TILLS],
  retries: [PLAIN, KEYED, NUMBERED, OPTIONAL].map((messages) => ({ ...RETRIES, ...messages })),
} satisfies Record<string, readonly Grammar[]>;

export type Theme = keyof typeof THEMES;

export interface RandomSpec {
  readonly text: string;
  readonly features: readonly string[];
}

/** Neighbouring seeds take the grammars of a theme in turn. */
export function specOf(theme: Theme, seed: number): RandomSpec {
  const random = seeded(seed);
  const grammar: Grammar = { ...COMMON, ...THEMES[theme][seed % THEMES[theme].length] };
  let names = 0;
  const fill = (hole: string): string =>
    oneOf(random, grammar[hole] ?? [])
      .replaceAll("#", `${names++}`)
      .replace(/\$(\w+)/g, (_, inner) => fill(inner));
  const marked = fill("spec");
  const features = new Set(marked.match(/(?<=@)\w+/g));
  return { text: `spec Random\n${marked.replace(/@\w+ ?/g, "")}`, features: [...features] };
}
