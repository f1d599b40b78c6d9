export interface PresentationStrings {
  readonly view: string;
  readonly views: { readonly [view in 'locks' | 'logs' | 'stage' | 'panels' | 'timeline' | 'table']: string };
  /** `epoch`: the protocol's word for one. */
  logs(title: string, epoch: string | null): string;
  readonly results: string;
  readonly resultsHint: string;
  readonly leave: string;
}
