import { useEffect, useState } from 'react';

interface Result<T> {
  readonly value: T | null;
  readonly failure: string | null;
}

/**
 * The result of an asynchronous task. The previous result is kept until the next task finishes. Reruns `task` whenever
 * its identity changes. Pass null if there is nothing to do.
 */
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
