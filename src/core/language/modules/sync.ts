import type { Source, Span } from "../../base/source.js";

/*
 * The files that an `import` gets if the importer has none of that name beside it. Specs depend on their names, fields
 * and labels. A further name would clash with the specs that declare it, so they have no helpers.
 */

export const SYNC_FILE = "sync.steps";

export const SYNC_TEXT = String.raw`/// Locks, semaphores and monitors. This file is built into Everystep.
/// The parameter "me" is a number that no other thread uses.
spec Sync

/// A lock that is not reentrant. It has no queue, so a thread can be overtaken for ever.
type Lock = {owner: int?}
def newLock: Lock = {owner: none}

/// Waits until the lock is free, and takes it.
atomic procedure mutexLock(var lock: Lock, me: int) {
  acquire: assert lock.owner != me says "thread {me} locks twice, or two threads use the number {me}"
           when lock.owner == none
           lock.owner := me
}

/// Takes the lock if it is free. Returns false otherwise.
atomic procedure mutexTryLock(var lock: Lock, me: int): bool {
  acquire: assert lock.owner != me says "thread {me} locks twice, or two threads use the number {me}"
           if lock.owner != none { return false }
           lock.owner := me
           return true
}

/// Releases the lock, which the thread must hold.
atomic procedure mutexUnlock(var lock: Lock, me: int) {
  release: assert lock.owner == me says "thread {me} unlocks a lock that it does not hold"
           lock.owner := none
}

/// A counting semaphore. A woken thread has its permit, but has not run yet.
type Semaphore = {permits: 0.., waiters: seq of int, woken: set of int, isStrong: bool}
/// A semaphore whose signal wakes any waiter.
def weakSemaphore(permits: int): Semaphore = {permits: permits, waiters: [], woken: {}, isStrong: false}
/// A semaphore whose signal wakes the thread that has waited longest.
def strongSemaphore(permits: int): Semaphore = {permits: permits, waiters: [], woken: {}, isStrong: true}

/// P, or down: takes a permit, or sleeps until a signal hands one over.
atomic procedure semWait(var sem: Semaphore, me: int) {
  ask:   assert me not in range(sem.waiters) and me not in sem.woken says "two threads use the number {me}"
         if sem.permits > 0 { sem.permits -= 1  return }
         // The waiters of a weak semaphore are sorted, which saves states.
         let ahead = size({k in 1..len(sem.waiters): sem.isStrong or sem.waiters[k] < me})
         sem.waiters := sem.waiters[1..ahead] ++ [me] ++ sem.waiters[ahead + 1..]
  sleep: when me in sem.woken
         sem.woken := sem.woken \ {me}
}

/// V, or up: hands a permit to a waiter, or keeps it if there is none.
atomic procedure semSignal(var sem: Semaphore) {
  wake: if sem.waiters == [] { sem.permits += 1  return }
        pick position in 1..(if sem.isStrong then 1 else len(sem.waiters)) {
          sem.woken := sem.woken union {sem.waiters[position]}
          sem.waiters := sem.waiters[1..position - 1] ++ sem.waiters[position + 1..]
        }
}

/// A condition variable of Mesa, POSIX or Java: a woken thread competes for the lock again.
type Condition = {waiters: set of int, woken: set of int, isSpurious: bool}
/// A condition variable whose waits end only after a signal.
def newCondition: Condition = {waiters: {}, woken: {}, isSpurious: false}
/// A condition variable whose waits may also end without a signal, but need not.
def spuriousCondition: Condition = {waiters: {}, woken: {}, isSpurious: true}

/// Releases the lock and joins the waiters in one step. Once woken, takes the lock again.
atomic procedure condWait(var cond: Condition, var lock: Lock, me: int) {
  release: assert lock.owner == me says "thread {me} waits without holding the lock"
           assert me not in cond.waiters and me not in cond.woken says "two threads use the number {me}"
           if cond.isSpurious {
             either { cond.waiters := cond.waiters union {me} } or spurious { cond.woken := cond.woken union {me} }
           } else {
             cond.waiters := cond.waiters union {me}
           }
           lock.owner := none
  sleep:   when me in cond.woken and lock.owner == none
           cond.woken := cond.woken \ {me}
           lock.owner := me
}

/// Wakes any one waiter. If there is none, the signal is lost.
atomic procedure condSignal(var cond: Condition) {
  wake: if cond.waiters == {} { return }
        pick thread in cond.waiters {
          cond.waiters := cond.waiters \ {thread}
          cond.woken := cond.woken union {thread}
        }
}

/// Wakes all waiters.
atomic procedure condBroadcast(var cond: Condition) {
  wake: cond.woken := cond.woken union cond.waiters
        cond.waiters := {}
}

/// Hoare's monitor: a woken thread runs at once. The signallers go on in any order, but before a newcomer.
type Monitor = {owner: int?, signallers: set of int, entered: set of int}
def newMonitor: Monitor = {owner: none, signallers: {}, entered: {}}

/// A condition variable of Hoare's monitor.
type MonitorCondition = {waiters: seq of int}
def newMonitorCondition: MonitorCondition = {waiters: []}

/// Waits until the monitor is free, and enters it.
atomic procedure monitorEnter(var monitor: Monitor, me: int) {
  acquire: assert me not in monitor.entered says "thread {me} enters twice, or two threads use the number {me}"
           when monitor.owner == none and monitor.signallers == {}
           monitor.owner := me
           monitor.entered := monitor.entered union {me}
}

/// Leaves the monitor, which the thread must have entered.
atomic procedure monitorLeave(var monitor: Monitor, me: int) {
  release: assert monitor.owner == me says "thread {me} leaves a monitor that it has not entered"
           monitor.owner := none
           monitor.entered := monitor.entered \ {me}
}

/// Releases the monitor, and sleeps until a signal hands it back.
atomic procedure monitorWait(var cond: MonitorCondition, var monitor: Monitor, me: int) {
  release: assert monitor.owner == me says "thread {me} waits outside the monitor"
           cond.waiters := append(cond.waiters, me)
           monitor.owner := none
  sleep:   when monitor.owner == me
}

/// Hands the monitor to the thread that has waited longest, if there is one, and sleeps until it is free.
atomic procedure monitorSignal(var cond: MonitorCondition, var monitor: Monitor, me: int) {
  wake:  assert monitor.owner == me says "thread {me} signals outside the monitor"
         if cond.waiters == [] { return }
         assert head(cond.waiters) in monitor.entered says "one condition is used with two monitors"
         monitor.owner := head(cond.waiters)
         monitor.signallers := monitor.signallers union {me}
         cond.waiters := tail(cond.waiters)
  sleep: when monitor.owner == none
         monitor.owner := me
         monitor.signallers := monitor.signallers \ {me}
}
`;

const FIRST_ATOMICS = `/// Atomic instructions. This file is built into Everystep.
spec Atomics

/// Compare-and-swap: if the word has the expected value, gives it the new one. Returns true if it did.
atomic def cas(var word, expected, new): bool {
  let swapped = word == expected
  if swapped { word := new }
  return swapped
}

/// Gives the word a new value, and returns the one that it had. With true, this is a test-and-set.
atomic def swap(var word, new) {
  let old = word
  word := new
  return old
}
`;

const ATOMICS_TEXT = `${FIRST_ATOMICS}
/// Adds to the word, and returns the value that it had. To subtract, add a negative number.
atomic def fetchAdd(var word, amount) {
  let old = word
  word := old + amount
  return old
}

/// Sets bits of the word, and returns the value that it had.
atomic def fetchOr(var word, bits) {
  let old = word
  word := old | bits
  return old
}

/// The threads that the kernel keeps asleep on a word. The parameter "me" is a number that no other thread uses.
type Futex = {sleepers: set of int, isSpurious: bool}
/// A futex whose waits end only after a wake.
def newFutex: Futex = {sleepers: {}, isSpurious: false}
/// A futex whose waits may also end without a wake, as after a signal, but need not.
def spuriousFutex: Futex = {sleepers: {}, isSpurious: true}

/// If the word has the expected value, sleeps until a wake. The test and going to sleep are one step.
atomic procedure futexWait(var futex: Futex, var word: int, expected: -0x8000_0000..0xFFFF_FFFF, me: int) {
  test:  assert me not in futex.sleepers says "two threads use the number {me}"
         if word != expected { return }
         if futex.isSpurious {
           either { futex.sleepers := futex.sleepers union {me} } or spurious { return }
         } else {
           futex.sleepers := futex.sleepers union {me}
         }
  sleep: when me not in futex.sleepers
}

/// Wakes any one sleeper. Returns false if there is none.
atomic procedure futexWake(var futex: Futex): bool {
  wake: if futex.sleepers == {} { return false }
        pick thread in futex.sleepers { futex.sleepers := futex.sleepers \\ {thread} }
        return true
}

/// Wakes all sleepers.
atomic procedure futexWakeAll(var futex: Futex) {
  wake: futex.sleepers := {}
}
`;

/** The texts by their paths. */
export const BUILT_IN_FILES: ReadonlyMap<string, string> = new Map([
  [SYNC_FILE, SYNC_TEXT],
  ["atomics.steps", ATOMICS_TEXT],
]);

/** True for the names of `atomics.steps` that give way to a spec's own, because it may be older than they are. */
export function isYielding(name: string, path: string | undefined): boolean {
  return path?.split("/").at(-1) === "atomics.steps" && /^fetch(Add|Or)$|^(new|spurious)?Futex$|^futexWa/.test(name);
}

/** Returns the text by which a checkpoint knows a file. Additions to a built-in file change no spec that lacks them. */
export function withoutAdditions(text: string): string {
  return text === ATOMICS_TEXT ? FIRST_ATOMICS : text;
}

export function isBuiltInText(text: string | undefined): boolean {
  return text === SYNC_TEXT || text === ATOMICS_TEXT;
}

/** True if a span of a file table is in a built-in file, which the user cannot edit. */
export function isInSync({ start }: Span, table: Source): boolean {
  const { path, source } = table.fileAt(start);
  return path !== undefined && isBuiltInText(source.text);
}
