/**
 * `T` with readonly arrays at any depth. Senders may pass this type in place of `T`, because sending never
 * mutates a value.
 */
export type DeepReadonly<T, TupleDepth extends readonly 0[] = []> = T extends Leaf
  ? T
  : T extends readonly unknown[]
    ? ReadonlyList<T, TupleDepth>
    : keyof T extends never
      ? T
      : { readonly [Key in keyof T]: DeepReadonly<T[Key]> };

type Leaf = string | number | boolean | null | undefined | ((...args: never) => unknown);

type ReadonlyList<T extends readonly unknown[], TupleDepth extends readonly 0[]> = T[number][] extends T
  ? readonly DeepReadonly<T[number]>[]
  : TupleDepth["length"] extends MaxTupleDepth
    ? T
    : { readonly [Index in keyof T]: DeepReadonly<T[Index], [...TupleDepth, 0]> };

/**
 * Limits recursion. The compiler expands tuples eagerly, and would never finish
 * `type List = [number, List] | null`.
 */
type MaxTupleDepth = 8;
