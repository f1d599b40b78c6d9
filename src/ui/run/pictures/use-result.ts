/** What an asynchronous task came to. The last result stays until that of the next task is there. */
import { useEffect, useState } from 'react';

interface Result<T> {
  readonly value: T | null;
  readonly failure: string | null;
}

/** `task` is run again whenever it is another function; null: there is nothing to do. */
export function useResult<T>(task: ((signal: AbortSignal) => Promise<T>) | null): Result<T> {
  const [result, setResult] = useState<Result<T>>({ value: null, failure: null });
  useEffect(() => {
    const controller = new AbortController();
    const settle = (settled: Result<T>): void => {
      if (!controller.signal.aborted) setResult(settled);
    };
    task?.(controller.signal).then(
      (value) => settle({ value, failure: null }),
      (error: Error) => settle({ value: null, failure: error.message }),
    );
    return () => controller.abort();
  }, [task]);
  return result;
}
