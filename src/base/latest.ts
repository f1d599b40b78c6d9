/** A pure function that remembers its latest answer: for what is asked of the same value many times in a row. */
export function rememberLatest<A, R>(compute: (argument: A) => R): (argument: A) => R {
  let latest: { readonly argument: A; readonly result: R } | null = null;
  return (argument) => {
    if (latest === null || latest.argument !== argument) latest = { argument, result: compute(argument) };
    return latest.result;
  };
}
