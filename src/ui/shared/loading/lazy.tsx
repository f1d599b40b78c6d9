/**
 * Parts of the page that are fetched when they are first needed. Each is shown as soon as it has come: React alone keeps a
 * fallback for 300 ms, and again for each part inside it. While any is awaited the root element has `data-loading`.
 */
import {
  lazy,
  startTransition,
  Suspense,
  useLayoutEffect,
  useReducer,
  type ComponentType,
  type ReactNode,
} from 'react';
import { LoadErrorBoundary } from './LoadErrorBoundary.tsx';

/** Of each fallback on screen: renders its part again. */
const retries = new Set<() => void>();

/** For what a part waits for with `use`. */
export function awaited<T>(coming: Promise<T>): Promise<T> {
  return coming.finally(() => retries.forEach((retry) => startTransition(retry)));
}

/** A component to be used inside a `LazyPart`. */
export function lazyPart<P extends object>(load: () => Promise<ComponentType<P>>): ComponentType<P> {
  return lazy(async () => ({ default: await awaited(load()) }));
}

/** Shows `fallback` until its parts are there. If one cannot be fetched that is reported, and the rest goes on working. */
export function LazyPart({ fallback, children }: { readonly fallback?: ReactNode; readonly children: ReactNode }) {
  const [, retry] = useReducer((count: number) => count + 1, 0);
  return (
    <LoadErrorBoundary>
      <Suspense fallback={<Waiting retry={retry}>{fallback}</Waiting>}>{children}</Suspense>
    </LoadErrorBoundary>
  );
}

function Waiting({ retry, children }: { readonly retry: () => void; readonly children: ReactNode }) {
  useLayoutEffect(() => {
    retries.add(retry);
    markRoot();
    return () => {
      retries.delete(retry);
      markRoot();
    };
  }, [retry]);
  return children;
}

function markRoot(): void {
  document.documentElement.toggleAttribute('data-loading', retries.size > 0);
}
