import { heap, MAX_ADDRESS, NODE_HEADER, WORD_COUNT } from "../../abi/heap-layout.js";
import type { Code, Label, Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { ModuleContext } from "../context/module-context.js";

/*
 * THE HEAP OF INTERNED VALUES
 *
 * It stores each distinct list of words once (hash-consing: Goto, "Monocopy and associative algorithms in an extended
 * Lisp", 1974). A node is
 *
 *   next      the address of the next node in its bucket, 0 at the end
 *   words     the number of words that follow
 *   ...       the elements: compiler/layout/value-encoding.ts
 *
 * The number of a node is its address divided by 4. Nodes never change, and only passes.ts removes any. Several threads
 * may add nodes at the same time. A thread allocates by adding to `heap.next`. It links a node with a compare-and-swap
 * of the bucket's head, and searches the bucket again if the head has changed.
 */

/**
 * Extra pages each time memory grows. Growing replaces JavaScript's buffer with one of the new size, and the apparent
 * allocation triggers a garbage collection, so memory grows in few large steps.
 */
const EXTRA_PAGES = 1024;
export const HASH_FACTOR = 0x9e37_79b9_7f4a_7c15n;

/** `intern(address, words)` returns the number of the node with these words. */
export function defineIntern(context: ModuleContext): DefinedFunction {
  const defined = context.define("intern", ["i32", "i32"], ["i32"], ({ code }, address, words) =>
    internWords(code, address, words, context),
  );
  context.heap.functions ??= { intern: defined, rehash: defineRehash(context) };
  return defined;
}

function internWords(code: Code, address: Local, words: Local, context: ModuleContext): void {
  const allocator = defineAllocate(context);
  const [bucket, head, node, fresh] = code.locals("i32", "i32", "i32", "i32");
  code.get(words).op("i32.eqz").returnIf(0);
  pushBucketOfWords(code, address, words);
  code.set(bucket);
  code.loop("none", (again) => {
    code.get(bucket).atomic("i32.atomic.load").tee(head).set(node);
    code.repeat((missing) => {
      code.get(node).op("i32.eqz").brIf(missing);
      code.block("none", (other) => {
        branchIfDifferent(code, node, address, words, other);
        code.get(node).i32(2).op("i32.shr_u", "return");
      });
      code.get(node).atomic("i32.atomic.load").set(node);
    });
    code.get(fresh).op("i32.eqz");
    code.if("none", () => {
      code.get(words).i32(2).op("i32.shl").i32(NODE_HEADER).op("i32.add").call(allocator).set(fresh);
      code.get(fresh).get(words).memory("i32.store", WORD_COUNT);
      code.for(node, 0, words, () => {
        pushWordAddress(code, fresh, node);
        pushWordAddress(code, address, node);
        code.memory("i32.load").memory("i32.store", NODE_HEADER);
      });
    });
    code.get(fresh).get(head).atomic("i32.atomic.store");
    code.get(bucket).get(head).get(fresh).atomic("i32.atomic.rmw.cmpxchg").get(head).op("i32.ne").brIf(again);
  });
  // The search enlarges the table between batches. At two nodes for each bucket, that cannot wait.
  code.i32(heap.count).i32(1).atomic("i32.atomic.rmw.add").i32(1).op("i32.shr_u");
  code.i32(heap.mask).memory("i32.load").op("i32.gt_u");
  code.if("none", () => {
    code.i32(heap.isContended).atomic("i32.atomic.load").op("i32.eqz");
    code.if("none", () => code.call(defineRehash(context)));
  });
  code.get(fresh).i32(2).op("i32.shr_u");
}

/** Branches to `other` unless the node has these words. */
export function branchIfDifferent(code: Code, node: Local, address: Local, words: Local, other: Label): void {
  const [at, nodeAt, end] = code.locals("i32", "i32", "i32");
  code.get(node).memory("i32.load", WORD_COUNT).get(words).op("i32.ne").brIf(other);
  code.get(node).set(nodeAt);
  forEachPair(code, address, words, { at, end }, (load) => {
    code.get(nodeAt).memory(load, NODE_HEADER).get(at).memory(load).op("i64.ne").brIf(other);
    code.add(nodeAt, 8);
  });
  code.release(at, nodeAt, end);
}

/** Visits pairs of words from an address on, and a single last word. `at` holds the address. */
function forEachPair(
  code: Code,
  address: Local,
  words: Local,
  { at, end }: { readonly at: Local; readonly end: Local },
  body: (load: "i64.load" | "i64.load32_u") => void,
): void {
  code.get(address).tee(at).get(words).i32(-2).op("i32.and").i32(2).op("i32.shl", "i32.add").set(end);
  code.forStep(at, at, end, 8, () => body("i64.load"));
  code.get(words).i32(1).op("i32.and");
  code.if("none", () => body("i64.load32_u"));
}

export function pushWordAddress(code: Code, base: Local, at: Local): void {
  code.get(base).get(at).i32(2).op("i32.shl", "i32.add");
}

export function pushBucketOfWords(code: Code, address: Local, words: Local): void {
  pushHashOfWords(code, address, words);
  code.i32(heap.mask).memory("i32.load").op("i32.and").i32(2).op("i32.shl");
  code.i32(heap.buckets).memory("i32.load").op("i32.add");
}

/**
 * The hash mixes in two words at a time: a multiplication carries differences into higher bits, and a rotation moves
 * them below the next words.
 */
export function pushHashOfWords(code: Code, address: Local, words: Local): void {
  const [hash, at, end] = code.locals("i64", "i32", "i32");
  code.get(words).op("i64.extend_i32_u").set(hash);
  forEachPair(code, address, words, { at, end }, (load) => mix(code, hash, () => loadSeparately(code, at, load)));
  code.get(hash).get(hash).i64(32).op("i64.shr_u", "i64.xor").i64(HASH_FACTOR).op("i64.mul");
  code.i64(32).op("i64.shr_u", "i32.wrap_i64");
  code.release(hash, at, end);
}

/**
 * Pushes one or two words as a number. They are loaded separately because they may just have been written separately: a
 * processor stalls if it loads two such words as one.
 */
function loadSeparately(code: Code, address: Local, load: "i64.load" | "i64.load32_u"): void {
  code.get(address).memory("i64.load32_u");
  if (load === "i64.load") code.get(address).memory("i64.load32_u", 4).i64(32).op("i64.shl", "i64.or");
}

function mix(code: Code, hash: Local, pair: () => void): void {
  code.get(hash);
  pair();
  code.op("i64.xor").i64(HASH_FACTOR).op("i64.mul").i64(29).op("i64.rotl").set(hash);
}

/** `allocate(bytes)` returns the address of zeroed heap memory. `bytes` is a multiple of 4. Traps if memory is full. */
function defineAllocate(context: ModuleContext): DefinedFunction {
  return context.define("allocate", ["i32"], ["i32"], ({ code }, bytes) => {
    const [at, end, pages] = code.locals("i32", "i32", "i32");
    code.i32(heap.next).get(bytes).atomic("i32.atomic.rmw.add").tee(at).get(bytes).op("i32.add").tee(end);
    code.i32(heap.end).atomic("i32.atomic.load").op("i32.gt_u");
    code.if("none", () => {
      code.get(end).i32(MAX_ADDRESS).op("i32.gt_u");
      code.if("none", () => reportFull(code));
      computeMissingPages(code, end, pages);
      code.get(pages).i32(0).op("i32.gt_s");
      code.if("none", () => {
        code.get(pages).i32(EXTRA_PAGES).op("i32.add").memoryGrow().i32(-1).op("i32.eq");
        code.if("none", () => {
          // Another thread may have grown it meanwhile.
          computeMissingPages(code, end, pages);
          code.get(pages).i32(0).op("i32.gt_s");
          code.if("none", () => {
            code.get(pages).memoryGrow().i32(-1).op("i32.eq");
            code.if("none", () => reportFull(code));
          });
        });
      });
      code.i32(heap.end);
      code
        .memorySize()
        .i32(MAX_ADDRESS >>> 16)
        .memorySize()
        .i32(MAX_ADDRESS >>> 16);
      code.op("i32.lt_u", "select").i32(16).op("i32.shl").atomic("i32.atomic.store");
    });
    // A limit of 0 becomes the greatest number.
    code.get(end).i32(heap.limit).memory("i32.load").i32(1).op("i32.sub", "i32.gt_u");
    code.if("none", () => reportFull(code));
    code.get(at);
  });
}

function computeMissingPages(code: Code, end: Local, pages: Local): void {
  code.get(end).i32(65535).op("i32.add").i32(16).op("i32.shr_u").memorySize().op("i32.sub").set(pages);
}

/** Reports a full heap and traps. */
export function reportFull(code: Code): void {
  code.i32(heap.full).i32(1).memory("i32.store").op("unreachable");
}

/** `rehash()` enlarges the hash table if there are more nodes than buckets. No other thread may use the heap. */
function defineRehash(context: ModuleContext): DefinedFunction {
  return context.define("rehash", [], [], ({ code }) => {
    const allocator = defineAllocate(context);
    const [count, buckets, bucket, old] = code.locals("i32", "i32", "i32", "i32");
    const [node, next, words, address] = code.locals("i32", "i32", "i32", "i32");
    code.i32(heap.mask).memory("i32.load").i32(1).op("i32.add").set(count);
    code.get(count).i32(heap.count).memory("i32.load").op("i32.ge_u").returnIf();
    code.i32(heap.buckets).memory("i32.load").set(old);
    code.get(count).i32(4).op("i32.shl").call(allocator).set(buckets);
    code.i32(heap.buckets).get(buckets).memory("i32.store");
    code.i32(heap.mask).get(count).i32(2).op("i32.shl").i32(1).op("i32.sub").memory("i32.store");
    code.for(bucket, 0, count, () => {
      loadAhead(code, old, bucket, count);
      pushWordAddress(code, old, bucket);
      code.memory("i32.load").set(node);
      code.repeat((done) => {
        code.get(node).op("i32.eqz").brIf(done);
        code.get(node).memory("i32.load").set(next);
        code.get(node).memory("i32.load", WORD_COUNT).set(words);
        code.get(node).i32(NODE_HEADER).op("i32.add").set(address);
        pushBucketOfWords(code, address, words);
        code.set(address);
        code.copyWord(address, 0, node);
        code.get(address).get(node).memory("i32.store");
        code.get(next).set(node);
      });
    });
  });
}

const BUCKETS_AHEAD = 64;

/**
 * Before each block of buckets, loads the first two nodes of each. These loads wait for memory together, and those of
 * the loop that moves the nodes would wait one by one. V8 keeps a load that might trap.
 */
function loadAhead(code: Code, buckets: Local, first: Local, count: Local): void {
  const [at, end] = code.locals("i32", "i32");
  code
    .get(first)
    .i32(BUCKETS_AHEAD - 1)
    .op("i32.and", "i32.eqz");
  code.get(first).i32(BUCKETS_AHEAD).op("i32.add").tee(end).get(count).op("i32.le_u", "i32.and");
  code.if("none", () => {
    code.for(at, first, end, () => {
      pushWordAddress(code, buckets, at);
      code.memory("i32.load").memory("i32.load").memory("i32.load").op("drop");
    });
  });
}
