/** The factors of some columns. */
type Vector = ReadonlyMap<number, bigint>;

/**
 * Returns a basis of the sums of columns that have the same value in all rows (Karr, Acta Informatica 6, 1976). Each
 * sum expresses its first column by columns that come earlier in `columns`. The rows hold integers there.
 */
export function constantSums(rows: readonly Float64Array[], columns: readonly number[]): Vector[] {
  let basis: Vector[] = columns.map((column) => new Map([[column, 1n]]));
  const [origin] = rows;
  for (const row of rows) {
    const changes = basis.map((vector) => changeOf(vector, row, origin ?? row));
    const at = changes.findIndex((change) => change !== 0n);
    const [pivot, pivotChange] = [basis[at], changes[at]];
    if (pivot === undefined || pivotChange === undefined) continue;
    basis = basis
      .map((vector, each) => (changes[each] ? combine(vector, pivotChange, pivot, -changes[each]) : vector))
      .toSpliced(at, 1);
  }
  return basis;
}

function changeOf(vector: Vector, row: Float64Array, origin: Float64Array): bigint {
  let sum = 0n;
  vector.forEach((factor, column) => {
    const change = (row[column] ?? 0) - (origin[column] ?? 0);
    if (change !== 0) sum += factor * BigInt(change);
  });
  return sum;
}

function combine(one: Vector, times: bigint, other: Vector, otherTimes: bigint): Vector {
  const sum = [...new Set([...one.keys(), ...other.keys()])]
    .map((column) => [column, (one.get(column) ?? 0n) * times + (other.get(column) ?? 0n) * otherTimes] as const)
    .filter(([, factor]) => factor !== 0n);
  const divisor = sum.reduce((common, [, factor]) => greatestDivisor(common, factor), 0n) * (times < 0n ? -1n : 1n);
  return new Map(sum.map(([column, factor]) => [column, factor / divisor]));
}

function greatestDivisor(one: bigint, other: bigint): bigint {
  if (other !== 0n) return greatestDivisor(other, one % other);
  return one < 0n ? -one : one;
}
