/** Answers to one of the labs in `docs/teaching/labs`. Each `$` in `form` stands for one body. */
export interface Answers {
  readonly form: string;
  /** The bodies, with ` ;; ` between them. */
  readonly right: readonly string[];
  /** The bodies, and why they are rejected: the model and the cause. */
  readonly wrong: Readonly<Record<string, string>>;
  /** The mutants of the solution that are right too, as their changed line, each with the reason. */
  readonly rightMutants?: Readonly<Record<string, string>>;
}

const DEADLOCK = "a run ends in a deadlock";
const ALONE = "forall j in Proc: j == i or not flag[j]";
const SMALLER = "number[j] == 0 or number[i] < number[j]";
const BAKERY = "not choosing[j] and (number[j] == 0 or (number[i], i) < (number[j], j)";
const BRIBE = "if Rule == trustRomanos then Romanos else Michael";
const SPLIT = "if g == Zoe then attack else retreat";
const FLIP = "if told == attack then retreat else attack";
const OVERLAP = "(n + f) div 2 + 1";
const SPREAD = "2 * f + c + 1";
const AGREE = "expected `fails Agreement`";

export const answers: Readonly<Record<string, Answers>> = {
  "1-claim": {
    form: "def safe = $",
    right: [
      "red in range(light)",
      "size({s in Street: light[s] == green}) <= 1",
      "forall s, t in Street: light[s] == green and light[t] == green => s == t",
      "light != [s in Street: green]",
      "stops(north) or stops(east)\ndef stops(s: Street) = match light[s] { red: true, green: false }",
    ],
    wrong: {
      false: "right: `Safe` fails",
      "light[north] != light[east]": "right: `Safe` fails",
      "light[north] == red": "right: `Safe` fails",
      "light[north] == green or light[north] == red": "broken: expected `fails Safe`",
      "not cheat\ndef cheat = Broken": "may not use `Broken`",
      "not (enabled Go(north) and light[east] == green)": "may not use `Go`",
      "light[the s in Street: light[s] == red and (s == north or light[north] == green)] == red": "broken: ",
    },
  },
  "2-guard": {
    form: "def mayEnter = $",
    right: [
      "cars != Places",
      "cars in 0..Places - 1",
      "exists place in 1..Places: place > cars",
      "cars div Places == 0",
      "free > 0\ndef free = Places - cars",
    ],
    wrong: {
      false: `lab: ${DEADLOCK}`,
      "cars <= Places": "lab: `Fits` fails",
      "cars < Places - 1": "lab: no run reaches `Full`",
      "cars < 3": "small: `Fits` fails with Places = 1",
      "cars < Places and cars < 3": "small: no run reaches `Full` with Places = 4",
      "cars < min(Places, 100)": "Sizes: `mayEnter` is false with Places = 256",
      "cars < Places or Places > 10": "Sizes: `mayEnter` is true with Places = 11",
      "cars < (if Places <= 3 then Places else 300)": "small: `Fits` fails with Places = 4",
    },
  },
  "3-induction": {
    form: "def reason = $",
    right: [
      "put == taken + inside",
      "taken + inside <= put",
      "exists spare in 0..Coins: taken + inside + spare == put",
      "size(taken + 1..put) == inside",
    ],
    wrong: {
      false: "lab: `Enough` fails",
      "inside <= put": "lab: `Enough` fails",
      "inside > 0 => taken < put": "lab: `Enough` fails",
      "inside >= put - taken": "lab: `Enough` fails",
      "inside == put - taken and put <= 4": "other: `Enough` fails with Coins = 5",
      "inside mod 5 == (put - taken) mod 5": "other: `Enough` fails with Coins = 5",
      "inside + taken == put and (put == 0 => inside < Coins - 1)": "other: `Enough` fails with Coins = 1",
      "inside == put - taken and (enabled Put => put < 50)": "Sizes: `reason` is false with Coins = 101",
      "inside mod 256 == (put - taken) mod 256": "Sizes: `reason` is true with Coins = 300",
    },
    rightMutants: { "inside <= put - taken": "it is weaker, but still gives `taken < put` if a coin is inside" },
  },
  "4-repeat": {
    form: "def isNew(n: int) = $",
    right: ["n != lastPaid", "n == lastPaid + 1", "n > paid", "n in paid + 1..Orders", "n mod 2 != lastPaid mod 2"],
    wrong: {
      false: "lab: no run reaches `AllPaid`",
      "n >= lastPaid": "lab: `NoneTwice` fails",
      "lastPaid == 0": "lab: no run reaches `AllPaid`",
      "paid < Orders": "lab: `NoneTwice` fails",
      "n > lastPaid and n > 1": "lab: `EachOnce` fails",
      "n > lastPaid and n <= 3": "other: no run reaches `AllPaid` with Orders = 4",
      "n mod 65536 > lastPaid mod 65536": "Sizes: `isNew(65536)` is false",
      "n > lastPaid and n == sent": "may not use `sent`",
      "n > lastPaid and len(orders) < 2": "may not use `orders`",
    },
    rightMutants: { "n > paid": "the bank pays the orders in sequence, so `paid == lastPaid`" },
  },
  "5-deadlock": {
    form: "def first(p: Seat) = $\ndef second(p: Seat) = $",
    right: [
      "max(p, (p + 1) mod 3) ;; min(p, (p + 1) mod 3)",
      "(p + p mod 2) mod 3 ;; if first(p) == p then (p + 1) mod 3 else p",
      "the f in {p, (p + 1) mod 3}: f != second(p) ;; [0, 2, 0][p + 1]",
      "match p { 0: 0, 1: 1, _: 0 } ;; match p { 0: 1, _: 2 }",
    ],
    wrong: {
      "(p + 1) mod 3 ;; p": `lab: ${DEADLOCK}`,
      "0 ;; 1": "lab: `OwnForks` fails",
      "p ;; p": "lab: `OwnForks` fails",
      "min(p, p + 1) ;; max(p, p + 1)": "lab: `OwnForks` fails",
      "if free[p] then p else (p + 1) mod 3 ;; if free[p] then (p + 1) mod 3 else p": "may not use `free`",
    },
  },
  "6-clock": {
    form: "def received(own: int, sent: int) = $",
    right: [
      "max(own + 1, sent + 1)",
      "if own > sent then own + 1 else sent + 1",
      "min({t in Time: t > own and t > sent})",
      "own + sent - min(own, sent) + 1",
    ],
    wrong: {
      "sent + 1": "lab: `Ticks` fails",
      "max(own, sent)": "lab: `SentBefore` fails",
      "max(own + 1, sent)": "lab: `SentBefore` fails",
      "own + sent + 1": "lab: `NotTooFast` fails",
      "max(own, sent) + 2": "lab: `NotTooFast` fails",
      "if own == 0 or own > sent then max(own, sent) + 1 else max(own + 2, sent + 1)": "fails",
      "min(max(own, sent) + 1, 500)": "Times: `received(0, 548)` is 500",
      "min(max(own, sent) + 1, 9)": "apart: `SentBefore` fails",
      "if own > 6 and own < 99 and own > sent then own + 2 else max(own, sent) + 1": "apart: `Earliest` fails",
      "max(own, sent) + 1 + 0 * events[1]": "may not use `events`",
    },
  },
  "7-quorum": {
    form: "def isEnough(votes: int) = $",
    right: [
      "votes > Servers div 2",
      "votes > Servers - votes",
      "votes >= (Servers + 2) div 2",
      "votes in size(Server) div 2 + 1..Servers",
      "votes >= Majority\nconst Majority = Servers div 2 + 1",
    ],
    wrong: {
      false: "lab: `Elects` fails",
      "votes >= Servers div 2": "lab: `OneLeader` fails",
      "votes >= Servers - 1": "lab: `Elects` fails",
      "votes == Servers div 2 + 1": "lab: `Elects` fails",
      "2 * votes >= Servers": "four: `OneLeader` fails",
      "votes >= (Servers + 1) div 2": "four: `OneLeader` fails",
      "votes >= 3": "one: `Elects` fails",
      "5 * votes >= 3 * Servers": "seven: `Elects` fails",
      "100 * votes >= 51 * Servers": "Sizes: `isEnough(26)` is false with Servers = 51",
      "10000 * votes >= 5001 * Servers": "Sizes: `isEnough(2502)` is false with Servers = 5003",
      "2 * votes > Servers - down": "may not use `down`",
      "votes == tally[Anna] and votes > tally[Ben]": "may not use `tally`",
    },
  },
  "8-fairness": {
    form: "def mayTake(p: Proc) = $",
    right: [
      "queue[1] == p",
      "p not in range(tail(queue))",
      "free and len(queue) > 0 and queue[1..1] == [p]",
      "forall i in 1..len(queue): queue[i] == p => i == 1",
    ],
    wrong: {
      false: `lab: ${DEADLOCK}`,
      "last(queue) == p": "lab: `Served` fails",
      "p == min(range(queue))": "lab: `Served` fails",
      "p in range(queue[1..min(2, len(queue))])": "lab: `Served` fails",
      "len(queue) == 1": `lab: ${DEADLOCK}`,
      "head(queue) == p and p in {1, 2, 3}": `other: ${DEADLOCK}`,
      "p == queue[if len(queue) > 3 then 4 else 1]": "other: `Served` fails",
      "p == queue[if len(queue) > 6 then 2 else 1]": "Overtaking: `mayTake(2)` is true with Procs = 7",
      "head(queue) == p and forall q in Proc: not Use(q) at away": "may not use `Use`",
    },
  },
  "9-dijkstra": {
    form: "def mayTakeTurn(i: Proc) = $\ndef mayEnter(i: Proc) = $",
    right: [
      "not wants[turn] ;; {j in Proc: flag[j]} == {i}",
      `not wants[turn] and not flag[turn] ;; turn == i and ${ALONE}`,
      `i == min({j in Proc: wants[j]}) ;; ${ALONE}`,
    ],
    wrong: {
      "not wants[turn] ;; true": "lab: `OneInside` fails",
      "not wants[turn] ;; turn == i": "lab: `OneInside` fails",
      "not wants[turn] ;; false": "lab: `Progress` fails",
      "not wants[turn] ;; forall j in Proc: not flag[j]": "lab: `Progress` fails",
      "not wants[turn] ;; forall j in Proc: j == i or not wants[j]": "lab: `Progress` fails",
      [`true ;; ${ALONE}`]: "lab: `Progress` fails",
      [`not flag[turn] ;; ${ALONE}`]: "lab: `Progress` fails",
      "false ;; true": `lab: ${DEADLOCK}`,
      "not wants[turn] ;; not flag[i mod Procs + 1]": "three: `OneInside` fails",
      "not wants[turn] ;; not flag[i mod Procs + 1] and not flag[(i - 2) mod Procs + 1]": "four: `OneInside` fails",
      "not wants[turn] ;; forall d in 1..min(3, Procs - 1): not flag[(i + d - 1) mod Procs + 1]":
        "Races: `mayEnter(1)` is true with Procs = 5",
      "not wants[turn] ;; forall j in Proc: not P(j) at cs": "may not use `P`",
    },
    rightMutants: {
      "forall j in Proc \\ {turn}: not flag[j]": "the flag of i is up, so this says that i has the turn and is alone",
    },
  },
  "10-bakery": {
    form: "def mayPass(i: Proc, j: Proc) = $",
    right: [
      `not choosing[j] and (${SMALLER} or number[i] == number[j] and i > j)`,
      "if number[j] == 0 then not choosing[j] else number[i] * Procs + i < number[j] * Procs + j",
      "true not in range(choosing) and (number[j] > 0 => (number[j], j) > (number[i], i))",
    ],
    wrong: {
      false: `lab: ${DEADLOCK}`,
      "number[j] == 0 or (number[i], i) < (number[j], j)": "lab: `OneInside` fails",
      [`not choosing[j] and (${SMALLER})`]: `lab: ${DEADLOCK}`,
      "not choosing[j] and (number[j] == 0 or number[i] <= number[j])": "lab: `OneInside` fails",
      "not choosing[j] and (number[i], i) < (number[j], j)": `lab: ${DEADLOCK}`,
      "not choosing[j] and (number[j] == 0 or i < j)": "lab: `",
      [`not choosing[j] and (${SMALLER} or number[i] == number[j] and i == 1)`]: `three: ${DEADLOCK}`,
      [`not choosing[j] and (${SMALLER} or number[i] == number[j] and (i == 1 or j == Procs))`]: `four: ${DEADLOCK}`,
      "not choosing[j] and (number[j] == 0 or number[i] + 10 * i < number[j] + 10 * j)": "lab: `",
      "not choosing[j] and (number[j] == 0 or (number[i] mod 10, i) < (number[j] mod 10, j))":
        "Numbers: `mayPass(1, 3)` is false",
      "not choosing[j] and (number[j] == 0 or (number[i] mod 256, i) < (number[j] mod 256, j))": "Limit = 260",
      "not choosing[j] and (number[i], i) < (if number[j] == 0 then 100 else number[j], j)":
        "Numbers: `mayPass(3, 1)` is false",
      "not choosing[j] and (number[j] == 0 or 10 * number[i] + i < 10 * number[j] + j)":
        "Pairs: `mayPass(11, 1)` is false",
      "not choosing[j] and (number[j] == 0 or 100 * number[i] + i < 100 * number[j] + j)": "`mayPass(101, 1)` is false",
      [`${BAKERY} or number[i] >= number[j] + 5)`]: "Gaps: ",
      [`${BAKERY} or number[i] >= number[j] + 1000000)`]: "Limit = 1000002",
      [`${BAKERY}) and number[j] < number[i] + 1000`]: "Gaps: ",
      "earlier[i] == {} and not P(j) at cs": "may not use `earlier`",
    },
    rightMutants: {
      "not choosing[j] and (number[j] == 0 or (number[i], i) <= (number[j], j))": "j is not i, so the pairs differ",
    },
  },
  "11-traitor": {
    form: [
      "def traitor: General = $",
      "def falseOrder(g: General): Order = $",
      "def falseReport(told: Order, g: General): Order = $",
    ].join("\n"),
    right: [
      `if Rule in {trustRomanos, trustColleague} then Romanos else Zoe ;; ${SPLIT} ;; the o in Order: o != told`,
      `${BRIBE} ;; if g == Michael then attack else retreat ;; if Rule == alwaysAttack then attack else retreat`,
      `if Rule == trustRomanos then Romanos else the h in Lieutenants: h not in {Zoe, John} ;; ${SPLIT} ;; ${FLIP}`,
    ],
    wrong: {
      [`Romanos ;; ${SPLIT} ;; ${FLIP}`]: `retreating: ${AGREE}`,
      [`John ;; ${SPLIT} ;; ${FLIP}`]: `retreating: ${AGREE}`,
      [`Michael ;; ${SPLIT} ;; ${FLIP}`]: `obedient: ${AGREE}`,
      [`${BRIBE} ;; ${SPLIT} ;; retreat`]: `attacking: ${AGREE}`,
      [`${BRIBE} ;; retreat ;; ${FLIP}`]: `obedient: ${AGREE}`,
      [`${BRIBE} ;; ${SPLIT} ;; if Rule == trustColleague then told else ${FLIP}`]: `trusting: ${AGREE}`,
      [`${BRIBE} ;; ${SPLIT} ;; the o in Order: false`]: "retreating: ",
      [`${BRIBE} ;; the o in Order: g != John and o == (${SPLIT}) ;; ${FLIP}`]: "four_obedient: ",
      [`if Rule == alwaysAttack then (the h in Lieutenants: h != Zoe) else ${BRIBE} ;; ${SPLIT} ;; ${FLIP}`]:
        "four_others: ",
      [`if commanded then Romanos else Michael ;; ${SPLIT} ;; ${FLIP}`]: "may not use `commanded`",
      [`${BRIBE} ;; ${SPLIT} ;; if heard[g][Romanos] == attack then retreat else attack`]: "may not use `heard`",
    },
    rightMutants: {
      "if Rule == trustRomanos then Romanos else Zoe": "either lieutenant can be the traitor",
      "if g != Zoe then attack else retreat": "the two lieutenants still get different orders",
      "if g == Michael then attack else retreat": "the two lieutenants still get different orders",
    },
  },
  "13-fences": {
    form: "def Fences: set of Place = $",
    right: ["{p in Place: p in {3, 1}}"],
    wrong: {
      "{1, 2}": "lab: `OneInside` fails",
      "{3, 5}": "lab: `OneInside` fails",
      "{1, 3, 4}": "lab: `AtMostTwo` fails",
      "1..5": "lab: `AtMostTwo` fails",
      "if turn == 0 then {1} else {3}": "may not use `turn`",
      "{}  model lab { holds OneInside, AtMostTwo }": "lab: `OneInside` fails",
    },
  },
  "14-thresholds": {
    form: ["toGetReady", "toJoin", "toDeliver"]
      .map((name) => `def ${name}(n: int, f: int, c: int): int = $`)
      .join("\n"),
    right: [
      "n - f - c ;; f + 1 ;; n - f - c",
      "n - f - c ;; n - 2 * f - 2 * c ;; toJoin(n, f, c) + f + c",
      `min({k in 1..n: 2 * k - n > f}) ;; f + 1 ;; ${SPREAD}`,
    ],
    wrong: {
      [`${OVERLAP} ;; f + 1 ;; 2 * f + 1`]: "lab: `Totality` fails",
      [`n - f ;; f + 1 ;; ${SPREAD}`]: "lab: `Validity` fails",
      [`${OVERLAP} ;; f + c + 1 ;; ${SPREAD}`]: "lab: `Totality` fails",
      [`${SPREAD} ;; f + 1 ;; ${SPREAD}`]: "five: `OneValue` fails",
      [`n div 2 + 1 ;; f + 1 ;; ${SPREAD}`]: "five: `OneValue` fails",
      [`${OVERLAP} ;; 2 ;; ${SPREAD}`]: "seven: `OneValue` fails",
      "4 ;; 2 ;; 4": "four: `Validity` fails",
      "1000 ;; 1000 ;; 1000": "lab: `Validity` fails",
      "1000 ;; 1000 ;; 1000  def mayEnd = false": "lab: `Validity` fails",
      "1000 ;; 1000 ;; 1000  model lab { holds Integrity }": "lab: `Validity` fails",
      [`min(${OVERLAP}, 1000) ;; f + 1 ;; ${SPREAD}`]: "Overlap: ",
      [`${OVERLAP} ;; min(f + 1, 3) ;; ${SPREAD}`]: "Witness: ",
      [`${OVERLAP} ;; f + 1 ;; 2 * f + min(c, 1) + 1`]: "Spread: ",
      [`${OVERLAP} ;; f + 1 ;; 2 * f + c * c + 1`]: "Silence: ",
      [`${OVERLAP} ;; min({k in 1..n: k > min(f, 4)}) ;; ${SPREAD}`]: "Witness: ",
      [`size(Server) - c ;; f + 1 ;; ${SPREAD}`]: "Overlap: ",
      "size(up) ;; f + 1 ;; size(up)": "may not use `up`",
      [`if isClientHonest then f + 1 else n + 1 ;; f + 1 ;; ${SPREAD}`]: "may not use `isClientHonest`",
    },
  },
};
