/** Value types with their binary encoding. */
export const valueTypes = { i32: 0x7f, i64: 0x7e, f32: 0x7d, f64: 0x7c, v128: 0x7b } as const;
export type ValueType = keyof typeof valueTypes;

export const plain = {
  unreachable: 0x00,
  return: 0x0f,
  drop: 0x1a,
  select: 0x1b,
  "i32.eqz": 0x45,
  "i32.eq": 0x46,
  "i32.ne": 0x47,
  "i32.lt_s": 0x48,
  "i32.lt_u": 0x49,
  "i32.gt_s": 0x4a,
  "i32.gt_u": 0x4b,
  "i32.le_s": 0x4c,
  "i32.le_u": 0x4d,
  "i32.ge_s": 0x4e,
  "i32.ge_u": 0x4f,
  "i64.eqz": 0x50,
  "i64.eq": 0x51,
  "i64.ne": 0x52,
  "i64.lt_s": 0x53,
  "i64.lt_u": 0x54,
  "i64.gt_s": 0x55,
  "i64.gt_u": 0x56,
  "i64.le_s": 0x57,
  "i64.le_u": 0x58,
  "i64.ge_s": 0x59,
  "i64.ge_u": 0x5a,
  "f64.gt": 0x64,
  "i32.ctz": 0x68,
  "i32.popcnt": 0x69,
  "i32.add": 0x6a,
  "i32.sub": 0x6b,
  "i32.mul": 0x6c,
  "i32.div_u": 0x6e,
  "i32.rem_u": 0x70,
  "i32.and": 0x71,
  "i32.or": 0x72,
  "i32.xor": 0x73,
  "i32.shl": 0x74,
  "i32.shr_u": 0x76,
  "i64.clz": 0x79,
  "i64.ctz": 0x7a,
  "i64.popcnt": 0x7b,
  "i64.add": 0x7c,
  "i64.sub": 0x7d,
  "i64.mul": 0x7e,
  "i64.div_s": 0x7f,
  "i64.rem_s": 0x81,
  "i64.and": 0x83,
  "i64.or": 0x84,
  "i64.xor": 0x85,
  "i64.shl": 0x86,
  "i64.shr_s": 0x87,
  "i64.shr_u": 0x88,
  "i64.rotl": 0x89,
  "f64.abs": 0x99,
  "f64.add": 0xa0,
  "f64.sub": 0xa1,
  "f64.mul": 0xa2,
  "f64.min": 0xa4,
  "i32.wrap_i64": 0xa7,
  "i64.extend_i32_s": 0xac,
  "i64.extend_i32_u": 0xad,
  "f64.convert_i32_u": 0xb8,
  "f64.convert_i64_s": 0xb9,
} as const;
export type Plain = keyof typeof plain;

/** Loads and stores: the opcode, and the base-2 logarithm of the alignment. */
export const memory = {
  "i32.load": [0x28, 2],
  "i64.load": [0x29, 2],
  "i64.load32_u": [0x35, 2],
  "f64.load": [0x2b, 2],
  "i32.load8_u": [0x2d, 0],
  "i32.store": [0x36, 2],
  "i64.store": [0x37, 2],
  "i64.store32": [0x3e, 2],
  "f64.store": [0x39, 2],
  "i32.store8": [0x3a, 0],
} as const;
export type MemoryAccess = keyof typeof memory;

/** Instructions on 128-bit vectors, after the prefix 0xfd. */
export const vector = {
  "i32x4.splat": 0x11,
  "i64x2.splat": 0x12,
  "v128.and": 0x4e,
  "v128.or": 0x50,
  "v128.xor": 0x51,
  "i8x16.bitmask": 0x64,
  "i8x16.narrow_i16x8_s": 0x65,
  "i16x8.narrow_i32x4_s": 0x85,
  "i32x4.shr_u": 0xad,
  "i32x4.add": 0xae,
  "i32x4.mul": 0xb5,
  "i64x2.eq": 0xd6,
} as const;
export type Vector = keyof typeof vector;

/** Atomic instructions on 32-bit cells, after the prefix 0xfe. Addresses are multiples of 4. */
export const atomic = {
  "memory.atomic.wait32": 0x01,
  "i32.atomic.load": 0x10,
  "i32.atomic.store": 0x17,
  "i32.atomic.rmw.add": 0x1e,
  "i32.atomic.rmw.cmpxchg": 0x48,
} as const;
export type Atomic = keyof typeof atomic;
